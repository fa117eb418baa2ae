package dev.akkad.engine.worlds;

import com.google.protobuf.Message;
import dev.akkad.sim.Venue;
import dev.akkad.wire.GrpcCode;
import dev.akkad.wire.GrpcError;
import dev.akkad.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.wire.pb.etcdserverpb.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the processes of one world asked, what they were told, and what was really done. */
final class Story {
    static final String LOST_ANSWERS = "lost answers";
    static final String LOST_LEASES = "lost leases";
    static final String CALLS = "calls";

    private static final Pattern OTHER_WRITES = Pattern.compile("/(Lock|Unlock|Campaign|Proclaim|Resign|LeaseRevoke)$");

    private static final int SURPRISES_SHOWN = 4;
    private static final int LINES_AFTER_A_SURPRISE = 2;
    private static final int LAST_LINES_SHOWN = 6;

    /** One line of the story. Its text may wait for the end: a write may be done after its caller has given up. */
    private record Line(long nanos, String process, String site, BooleanSupplier surprises, Supplier<String> text) {
        @Override
        public String toString() {
            long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
            return String.format(
                    Locale.ROOT,
                    "%02d:%02d.%03d  %-8s %s%s",
                    millis / 60_000,
                    millis / 1000 % 60,
                    millis % 1000,
                    process,
                    text.get(),
                    site.isEmpty() ? "" : "  [" + site + "]");
        }
    }

    private final Venue venue;
    private final AnswerCheck answers;
    private final Supplier<String> site;
    private final List<Line> lines = new ArrayList<>();
    private final SortedMap<String, Long> counts = new TreeMap<>();

    /** @param site the user's line at which the calling thread stands */
    Story(Venue venue, AnswerCheck answers, Supplier<String> site) {
        this.venue = venue;
        this.answers = answers;
        this.site = site;
    }

    /** A fault of a process. */
    void befalls(String process, String text) {
        add(process, "", () -> true, text, () -> "");
    }

    /** @param truth not in the trace, which is written before it is known */
    private void add(String process, String where, BooleanSupplier surprises, String text, Supplier<String> truth) {
        lines.add(new Line(venue.loop().nowNanos(), process, where, surprises, () -> text + truth.get()));
        venue.tell("process", process, () -> text);
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    SortedMap<String, Long> counts() {
        return counts;
    }

    /** On the calling thread. */
    Call call(String process, String method) {
        count(CALLS);
        return new Call(process, method, site.get());
    }

    /** Every line, for comparing two runs. */
    List<String> all() {
        return lines.stream().map(Line::toString).toList();
    }

    /** The last surprises, each with what its process did next, and the end. */
    List<String> essence() {
        SortedSet<Integer> shown = new TreeSet<>();
        int surprises = 0;
        for (int i = lines.size() - 1; i >= 0 && surprises < SURPRISES_SHOWN; i--) {
            Line line = lines.get(i);
            if (line.surprises().getAsBoolean()) {
                surprises++;
                IntStream.range(i, lines.size())
                        .filter(next -> lines.get(next).process().equals(line.process()))
                        .limit(1 + LINES_AFTER_A_SURPRISE)
                        .forEach(shown::add);
            }
        }
        IntStream.range(Math.max(0, lines.size() - LAST_LINES_SHOWN), lines.size())
                .forEach(shown::add);
        List<String> text = new ArrayList<>();
        if (shown.size() < lines.size()) {
            text.add("%d of %d lines; the trace has all:".formatted(shown.size(), lines.size()));
        }
        shown.forEach(i -> text.add(lines.get(i).toString()));
        return text;
    }

    /** One call. It gets a line for each answer that its process hears, and for an end without one. */
    final class Call {
        private final String process;
        private final String method;
        private final String where;
        private @Nullable Message request;
        private String member = "";
        private String trouble = "";
        /** The last revision when the request reached a member; 0 = it never did. */
        private long arrivedAt;

        private boolean isAnswered;
        private boolean isHeard;
        private long madeAt;

        private Call(String process, String method, String where) {
            this.process = process;
            this.method = method;
            this.where = where;
        }

        /** The first, on a stream. */
        @Nullable
        Message request() {
            return request;
        }

        void asks(byte[] message) {
            if (request == null) {
                request = Messages.request(method, message);
            }
        }

        void reaches(String name) {
            member = name;
        }

        void arrives() {
            arrivedAt = venue.lastRevision();
        }

        void breaks(String why) {
            trouble = why;
        }

        void memberAnswers(@Nullable Message response) {
            isAnswered = true;
            madeAt = Messages.made(response);
        }

        void hears(@Nullable Message response) {
            isHeard = true;
            boolean isLeaseLost = response instanceof LeaseKeepAliveResponse alive && alive.getTTL() <= 0;
            boolean isCompacted = response instanceof WatchResponse watch && watch.getCompactRevision() > 0;
            if (isLeaseLost) {
                count(LOST_LEASES);
            }
            if (madeAt > 0) {
                venue.writeAnswered();
            }
            String text = Messages.asked(method, request) + ": " + Messages.answered(response);
            add(process, where, () -> isLeaseLost || isCompacted, text, () -> "");
        }

        void ends(GrpcError status) {
            if (status.code() == GrpcCode.OK || status.code() == GrpcCode.CANCELLED && (isHeard || !isWrite())) {
                return;
            }
            boolean isLeaseLost = status.code() == GrpcCode.NOT_FOUND && !method.endsWith("LeaseRevoke");
            boolean isUnknown = SmallClient.isUnknown(status.code().number());
            if (isLeaseLost || isUnknown && status.code() != GrpcCode.UNKNOWN && arrivedAt > 0) {
                count(isLeaseLost ? LOST_LEASES : LOST_ANSWERS);
            }
            String text = "%s: %s, %s%s"
                    .formatted(
                            Messages.asked(method, request),
                            status.code().name(),
                            status.text(),
                            trouble.isEmpty() ? "" : " (" + trouble + ")");
            add(process, where, () -> isLeaseLost || isUnknown && wasDone(), text, () -> isUnknown ? truth() : "");
        }

        /** Its process has ended or died. */
        void isLeft() {
            if (!isHeard && isWrite()) {
                add(
                        process,
                        where,
                        this::wasDone,
                        Messages.asked(method, request) + ": the process is gone",
                        this::truth);
            }
        }

        private boolean isWrite() {
            return Messages.writes(request).findAny().isPresent()
                    || OTHER_WRITES.matcher(method).find();
        }

        private boolean wasDone() {
            return doneAt() > 0 || isAnswered && OTHER_WRITES.matcher(method).find();
        }

        /** Where no member has answered: a revision with these changes that nobody was told of. */
        private long doneAt() {
            return isAnswered || arrivedAt == 0 || request == null
                    ? madeAt
                    : answers.unclaimedAfter(arrivedAt, request);
        }

        private String truth() {
            long revision = doneAt();
            if (OTHER_WRITES.matcher(method).find()) {
                return isAnswered ? "; BUT " + member + " DID IT" : "";
            }
            if (revision == 0) {
                return isWrite() ? "; it was not done" : "";
            }
            return isAnswered
                    ? "; BUT " + member + " DID IT, at revision " + revision
                    : "; BUT IT WAS DONE at revision " + revision + ", by this call or by something unanswered like it";
        }
    }
}
