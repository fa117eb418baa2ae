package dev.akkad.member.health.meter;

import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.raft.ConfigChange;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Log messages that operators and tools wait for, in etcd's wording. */
public final class Milestones {
    /** Operators filter their logs by this name. */
    private static final Logger LOG = LoggerFactory.getLogger("dev.akkad.member.Milestones");

    private Milestones() {}

    public static void membersChanged(ConfigChange change) {
        String done = switch (change.type()) {
            case ADD_VOTER, ADD_LEARNER -> "added member";
            case PROMOTE -> "promote member";
            case REMOVE -> "removed member";
            case UPDATE, CONFIRM, WITNESS, ALONE, REJOIN -> "updated member";
        };
        LOG.atInfo().addKeyValue("peer-id", Long.toHexString(change.memberId())).log(done);
    }

    public static void applied(Request request) {
        if (request instanceof AuthRequest.Enable) {
            LOG.info("enabled authentication");
        } else if (request instanceof AuthRequest.Disable) {
            LOG.info("disabled authentication");
        }
    }

    public static void modeChanged(StandbyState state, long revision) {
        LOG.atInfo()
                .addKeyValue("mode", state.mode().name())
                .addKeyValue("revision", revision)
                .addKeyValue("peer-cluster-id", Long.toHexString(state.peer()))
                .log("standby mode changed");
    }

    public static void compacted(long revision, long tookNanos) {
        LOG.atInfo()
                .addKeyValue("compact-revision", revision)
                .addKeyValue("took", Duration.ofNanos(tookNanos))
                .log("finished scheduled compaction");
    }

    /** The log is compacted: the store replaces the entries up to {@code index}. */
    public static void savedSnapshot(long index) {
        LOG.atInfo().addKeyValue("snapshot-index", index).log("saved snapshot to disk");
    }

    public static void appliedSnapshot(long index) {
        LOG.atInfo().addKeyValue("incoming-leader-snapshot-index", index).log("applied snapshot");
    }

    public static void sentSnapshot(long index, String peer) {
        LOG.atInfo()
                .addKeyValue("snapshot-index", index)
                .addKeyValue("remote-peer-id", peer)
                .log("sent database snapshot");
    }
}
