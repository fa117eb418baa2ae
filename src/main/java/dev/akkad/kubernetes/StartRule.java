package dev.akkad.kubernetes;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Whether a member may start on its data. Pure, so that it needs no controller.
 *
 * @param reports by pod
 * @param backup is asked only while no majority serves
 */
record StartRule(
        ClusterState state,
        Scale scale,
        Map<String, Report> reports,
        Peers.Presence others,
        Supplier<BackupView> backup) {
    /** @param doubt why not; empty = it starts */
    record Decision(String doubt, boolean isBehind) {
        static final Decision START = new Decision("", false);
    }

    /** The usual restart, for which the store need not be read. */
    boolean rejoins(String pod, Holding data) {
        return others == Peers.Presence.SERVING
                && data.epoch() == state.epoch()
                && data.member() != 0
                && data.member() == state.members().getOrDefault(pod, 0L);
    }

    /** Founders of different clusters may have one member id. */
    boolean wasRemoved(String pod, Holding data) {
        return data.member() != 0
                && data.member() == state.removedMember(pod)
                && (data.history() == 0 ? data.epoch() == state.epoch() : data.history() == state.history());
    }

    /** @param host of this pod's peer URL */
    Decision decide(String pod, String host, Holding data) {
        if (data.isFromElsewhereThan(host)) {
            return new Decision("has the data of the member at " + data.host(), false);
        }
        boolean isServing = others == Peers.Presence.SERVING;
        DataRule.Verdict verdict = new DataRule(state, isServing ? BackupView.NONE : backup.get()).judge(data);
        return switch (verdict.standing()) {
            case CURRENT ->
                isServing && state.history() != 0 && data.history() != 0 && data.history() != state.history()
                        ? new Decision("has data of another history than the serving cluster's", false)
                        : Decision.START;
            case BEHIND -> isServing ? Decision.START : new Decision(mayCatchUp(pod) ? "" : verdict.reason(), true);
            case OBSOLETE, FOREIGN -> new Decision(verdict.reason(), false);
        };
    }

    /**
     * A majority has every acknowledged write. So a minority that is behind may only have lagged, and cannot elect a
     * leader of its own; a majority that is behind consists of old copies.
     */
    private boolean mayCatchUp(String pod) {
        Set<String> behind = new TreeSet<>(Set.of(pod));
        reports.forEach((other, report) -> {
            if (report.behindAt() == state.sampled()) {
                behind.add(other);
            }
        });
        long members = state.members().keySet().stream().filter(scale::isVoter).count();
        return others == Peers.Presence.RUNNING
                && behind.stream().filter(scale::isVoter).count()
                        <= Math.min(scale.voters(), members == 0 ? scale.voters() : members) / 2;
    }
}
