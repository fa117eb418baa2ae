package dev.akkad.member.consensus;

import dev.akkad.member.consensus.journal.JournalLogs;
import dev.akkad.member.health.meter.RaftMeters;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures each write of the journal, on the journal's thread. */
public final class JournalMeter implements JournalLogs.WriteListener {
    private static final Logger LOG = LoggerFactory.getLogger(JournalMeter.class);
    private static final Duration SLOW = Duration.ofSeconds(1);

    private final MemberEnvironment env;
    private final RaftMeters meters;
    private long encodingNanos;

    public JournalMeter(MemberEnvironment env) {
        this.env = env;
        this.meters = env.meters().raft();
    }

    @Override
    public void encoded(long nanos) {
        encodingNanos = nanos;
    }

    @Override
    public void written(long payloadBytes, long nanos) {
        if (nanos > SLOW.toNanos()) {
            LOG.atWarn()
                    .addKeyValue("took", Duration.ofNanos(nanos))
                    .addKeyValue("expected-duration", SLOW)
                    .log("slow fdatasync");
        }
        meters.journalBytes.add(payloadBytes);
        meters.journalWrites.add(encodingNanos + nanos);
        meters.journalSyncs.add(nanos);
        long now = env.clock().monotonicNanos();
        meters.recentSyncs.add(now, Math.min(nanos, meters.diskTime.end(now, env.clock()::threadBusyNanos)));
        env.meters().pauses().note("journal write", now, nanos);
    }
}
