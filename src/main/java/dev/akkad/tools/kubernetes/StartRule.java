package dev.akkad.tools.kubernetes;

import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.lineage.Relation;
import dev.akkad.tools.kubernetes.Peers.Presence;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Decides what a pod does with its volume before its member starts. It changes nothing; {@link Preparation} acts.
 *
 * <p>A volume that is older than the backup, or than what the cluster last served, is never overwritten. Its member
 * starts if it can catch up from the others: a majority serves, or another voter runs and only a minority is behind.
 * Otherwise the pod waits until it can, or until an operator has chosen the data with {@code akkadctl kubernetes
 * recover}. Data of an earlier history cannot catch up: once a majority serves, they are set aside, and the member
 * joins empty.
 *
 * @param state what the controller has recorded in its ConfigMap
 * @param reports by pod
 * @param others whether any other voter serves, or at least runs
 * @param backup is read only while no majority serves, because a majority has all that the backup has
 */
record StartRule(
        ClusterState state, Scale scale, Map<String, Report> reports, Presence others, Supplier<BackupView> backup) {
    /** @param host of its member's peer URL */
    record Candidate(String name, String uid, String host) {}

    sealed interface Decision {}

    /** The member starts. */
    enum Start implements Decision {
        REJOINS_MAJORITY,
        IS_FOUNDER,
        HAS_CURRENT_DATA,
        CATCHES_UP_FROM_MAJORITY,
        /** The pod also reports that it is behind, so that a majority of such pods never starts. */
        CATCHES_UP_AS_MINORITY,
        JOINS_EMPTY
    }

    /** The pod waits for the controller. */
    enum Wait implements Decision {
        BOOTSTRAP_PENDING,
        NOT_ADMITTED
    }

    /** The data directory is renamed, and the pod goes on as one without data. */
    enum SetAside implements Decision {
        MEMBER_REMOVED,
        CLUSTER_WENT_ON
    }

    /** The pod waits with its data untouched. The controller's status shows the text after the pod's name. */
    record Refuse(Reason reason, String text) implements Decision {
        /** Whether a leader could supply what the data lack. */
        boolean isBehind() {
            return reason == Reason.BEHIND || reason == Reason.BACKUP_UNREADABLE;
        }
    }

    enum Reason {
        /** The data are of the cluster's history, but the backup or the state has later revisions. */
        BEHIND,
        /** The state cannot vouch for the data, and only the backup could. */
        BACKUP_UNREADABLE,
        /** A later history has all that the data have, or an operator has decided against them. */
        OBSOLETE,
        /** The data may hold what the cluster lacks, and do not continue it. */
        FOREIGN
    }

    /** @param store adds what a directory's store says, which is slow and which a usual restart does not need */
    Decision decide(Candidate pod, Optional<DataDirectory> found, UnaryOperator<DataDirectory> store) {
        if (state.bootstrap().isPresent()) {
            return Wait.BOOTSTRAP_PENDING;
        }
        if (found.isEmpty()) {
            return state.isAdmitted(pod.name(), pod.uid()) ? Start.JOINS_EMPTY : Wait.NOT_ADMITTED;
        }
        boolean isOfThisIncarnation = found.get().incarnation() == state.incarnation();
        if (isOfThisIncarnation && isServing() && state.isMember(pod.name(), found.get())) {
            return Start.REJOINS_MAJORITY;
        }
        if (isOfThisIncarnation && state.isFounder(pod.uid())) {
            return Start.IS_FOUNDER;
        }
        DataDirectory data = store.apply(found.get());
        if (state.wasRemoved(pod.name(), data)) {
            return SetAside.MEMBER_REMOVED;
        }
        Optional<Refuse> refusal = refusal(pod, data);
        if (refusal.isEmpty()) {
            return Start.HAS_CURRENT_DATA;
        }
        if (refusal.get().isBehind() && isServing()) {
            return Start.CATCHES_UP_FROM_MAJORITY;
        }
        if (refusal.get().isBehind() && others == Presence.RUNNING && isMinorityBehind(pod)) {
            return Start.CATCHES_UP_AS_MINORITY;
        }
        if (isServing() && state.isAdmitted(pod.name(), pod.uid())) {
            return SetAside.CLUSTER_WENT_ON;
        }
        return refusal.get();
    }

    /** The controller admits a pod with such data by itself. One with foreign data needs an operator. */
    static boolean isObsolete(ClusterState state, DataDirectory data) {
        return againstRecords(state, BackupView.NONE, data).map(Refuse::reason).equals(Optional.of(Reason.OBSOLETE));
    }

    private Optional<Refuse> refusal(Candidate pod, DataDirectory data) {
        if (data.isFromElsewhereThan(pod.host())) {
            return refuse(Reason.FOREIGN, "has the data of the member at " + data.host());
        }
        if (!isServing()) {
            return againstRecords(state, backup.get(), data);
        }
        Optional<Refuse> refusal = againstRecords(state, BackupView.NONE, data);
        boolean isOtherHistory = data.hasHistory() && state.hasHistory() && data.history() != state.history();
        if (refusal.isEmpty() && isOtherHistory) {
            return refuse(Reason.FOREIGN, "has data of another history than the serving cluster's");
        }
        return refusal;
    }

    private static Optional<Refuse> againstRecords(ClusterState state, BackupView backup, DataDirectory data) {
        if (state.isDismissed(data)) {
            return refuse(Reason.OBSOLETE, "has data that an operator has decided against");
        }
        if (data.hasHistory() && state.hasHistory()) {
            return compare(data, state.served(), "the cluster last served")
                    .or(() -> againstBackup(state, backup, data));
        }
        if (data.incarnation() < state.incarnation()) {
            return refuse(Reason.FOREIGN, "has data from before the cluster last began");
        }
        return againstBackup(state, backup, data);
    }

    private static Optional<Refuse> againstBackup(ClusterState state, BackupView backup, DataDirectory data) {
        boolean isStateNew = !state.hasHistory() && data.incarnation() > state.incarnation();
        if ((state.isCopy() || isStateNew) && !backup.isReadable()) {
            return refuse(
                    Reason.BACKUP_UNREADABLE,
                    "may have old data: the state is restored or new, and the backup cannot be read");
        }
        boolean isRecorded = data.history() == state.history() && !state.isCopy();
        return backup.newest()
                // What the backup held at the last bootstrap was weighed then.
                .filter(end -> end.time().getEpochSecond() > Math.max(state.bootstrappedAt(), data.incarnation()))
                // An unrelated backup is another cluster's, which must not keep this one down.
                .filter(end -> !isRecorded || data.relationTo(end.position()) != Relation.UNRELATED)
                .flatMap(end -> compare(data, end.position(), "the backup has"));
    }

    private static Optional<Refuse> compare(DataDirectory data, Position other, String whose) {
        long history = other.lineage().id();
        boolean isOneHistory = data.history() == history;
        String text = "has revision %d of history %x, but %s revision %d"
                        .formatted(data.position().revision(), data.history(), whose, other.revision())
                + (isOneHistory ? "" : " of history %x".formatted(history));
        return switch (data.relationTo(other)) {
            case SAME, DESCENDED, UNKNOWN -> Optional.empty();
            case BEHIND -> refuse(isOneHistory || !data.hasHistory() ? Reason.BEHIND : Reason.OBSOLETE, text);
            case DIVERGED, UNRELATED -> refuse(Reason.FOREIGN, text);
        };
    }

    /**
     * A majority has every acknowledged write. So a minority that is behind may only have lagged, and cannot elect a
     * leader of its own; a majority that is behind consists of old copies.
     */
    private boolean isMinorityBehind(Candidate pod) {
        Stream<String> reportedBehind = reports.entrySet().stream()
                .filter(report -> report.getValue().behindAt() == state.sampled())
                .map(Map.Entry::getKey);
        long behind = Stream.concat(Stream.of(pod.name()), reportedBehind)
                .distinct()
                .filter(scale::isVoter)
                .count();
        int recorded = state.voters(scale).size();
        return behind <= (recorded == 0 ? scale.voters() : Math.min(scale.voters(), recorded)) / 2;
    }

    private boolean isServing() {
        return others == Presence.SERVING;
    }

    private static Optional<Refuse> refuse(Reason reason, String text) {
        return Optional.of(new Refuse(reason, text));
    }
}
