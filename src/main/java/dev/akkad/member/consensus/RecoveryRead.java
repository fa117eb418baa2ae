package dev.akkad.member.consensus;

import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.raft.Input;
import dev.akkad.raft.Raft;
import dev.akkad.raft.Step;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * After a crash ahead of its disk, asks for a read index: a leader that is deposed without knowing may have a lower
 * commit index than this member had applied.
 */
final class RecoveryRead {
    private final MemberEnvironment env;
    private final long context;
    private long dueMillis = Long.MIN_VALUE;

    RecoveryRead(MemberEnvironment env, Raft raft) {
        this.env = env;
        this.context = isNeeded(raft) ? env.nextId() : 0;
        if (context != 0) {
            LoggerFactory.getLogger(RecoveryRead.class)
                    .warn("this member crashed while it ran ahead of its disk, and serves"
                            + " no keys until it has caught up with a leader");
        }
    }

    private static boolean isNeeded(Raft raft) {
        return raft.recoveryIndex() == Long.MAX_VALUE;
    }

    /** Call once per turn; null = nothing is due. */
    @Nullable
    Input next(Raft raft) {
        if (!isNeeded(raft) || raft.leader() == 0 || env.clock().monotonicMillis() < dueMillis) {
            return null;
        }
        dueMillis = env.clock().monotonicMillis()
                + env.settings().timing().electionTimeout().toMillis();
        return new Input.ReadIndex(context);
    }

    boolean isAnsweredBy(Step.ReadReady ready) {
        return context != 0 && ready.context() == context;
    }
}
