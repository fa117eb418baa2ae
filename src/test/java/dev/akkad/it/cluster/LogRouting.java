package dev.akkad.it.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Sends what {@link MemberThreads} log to their member's file alone, at the levels of a server. It is part of Logback's
 * configuration only while a member runs in this JVM.
 */
final class LogRouting {
    private static final LoggerContext CONTEXT = (LoggerContext) LoggerFactory.getILoggerFactory();
    private static final Logger ROOT = CONTEXT.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

    private static final TurboFilter LEVELS = new TurboFilter() {
        @Override
        public FilterReply decide(
                Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable failure) {
            if (MemberThreads.current() == null) {
                return FilterReply.NEUTRAL;
            }
            return level.isGreaterOrEqual(threshold(logger.getName())) ? FilterReply.ACCEPT : FilterReply.DENY;
        }
    };

    private static final Filter<ILoggingEvent> NO_MEMBERS = new Filter<>() {
        @Override
        public FilterReply decide(ILoggingEvent event) {
            return MemberThreads.current() == null ? FilterReply.NEUTRAL : FilterReply.DENY;
        }
    };

    private static final Appender<ILoggingEvent> MEMBERS = new UnsynchronizedAppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            MemberThreads member = MemberThreads.current();
            if (member != null) {
                member.log(event);
            }
        }
    };

    /** The appenders of the test itself. */
    private static final List<Appender<ILoggingEvent>> FILTERED = new ArrayList<>();

    private static int members;

    private LogRouting() {}

    private static Level threshold(String logger) {
        if (logger.equals("akka.stream.Materializer")) {
            return Level.ERROR;
        }
        return logger.startsWith("dev.akkad") ? Level.INFO : Level.WARN;
    }

    static synchronized void memberStarts() {
        if (members++ == 0) {
            ROOT.iteratorForAppenders().forEachRemaining(FILTERED::add);
            FILTERED.forEach(appender -> appender.addFilter(NO_MEMBERS));
            MEMBERS.start();
            ROOT.addAppender(MEMBERS);
            CONTEXT.addTurboFilter(LEVELS);
        }
    }

    static synchronized void memberEnded() {
        if (--members == 0) {
            CONTEXT.getTurboFilterList().remove(LEVELS);
            ROOT.detachAppender(MEMBERS);
            FILTERED.forEach(LogRouting::unfilter);
            FILTERED.clear();
        }
    }

    private static void unfilter(Appender<ILoggingEvent> appender) {
        List<Filter<ILoggingEvent>> filters = appender.getCopyOfAttachedFiltersList();
        filters.remove(NO_MEMBERS);
        appender.clearAllFilters();
        filters.forEach(appender::addFilter);
    }
}
