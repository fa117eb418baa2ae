package dev.akkad.api.call;

import dev.akkad.member.client.Member;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Ends the streams that require a leader after three election time-outs without one, as etcd does.
 *
 * <p>One per event loop, checked once per election time-out. It reads the member's status only while such streams are
 * open.
 */
public final class LeaderGuard {
    private static final int CHECKS_WITHOUT_LEADER_MAX = 3;

    private final Member member;
    private final Set<Guarded> streams = new LinkedHashSet<>();
    private int checksWithoutLeader;

    /** A stream that requires a leader. */
    public interface Guarded {
        /** There has been no leader for too long: the stream must end. */
        void onNoLeader();
    }

    public LeaderGuard(Member member) {
        this.member = member;
    }

    public void guard(Guarded stream) {
        streams.add(stream);
    }

    public void release(Guarded stream) {
        streams.remove(stream);
    }

    public void check() {
        if (streams.isEmpty() || member.status().leaderId() != 0) {
            checksWithoutLeader = 0;
            return;
        }
        checksWithoutLeader++;
        if (checksWithoutLeader < CHECKS_WITHOUT_LEADER_MAX) {
            return;
        }
        List<Guarded> ended = new ArrayList<>(streams);
        streams.clear();
        ended.forEach(Guarded::onNoLeader);
    }
}
