package dev.akkad.tools.kubernetes;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code akkadctl kubernetes prepare}, the init container of a member. It ends when the volume has data that may start,
 * or when a running cluster is there to be joined. The member itself never founds a cluster.
 */
public final class Preparation {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration PAUSE_AFTER_PROBLEM = Duration.ofSeconds(20);

    private final Volume volume;
    private final StartRule.Candidate pod;
    private final PodLog log;

    /** What was read of each directory, for as long as that stays unchanged. */
    private final Map<DataDirectory, DataDirectory> read = new HashMap<>();

    private boolean hasSeenState;
    private Report.Attempt attempt = Report.Attempt.NONE;
    private Deadline nextAttempt = Deadline.NEVER;

    Preparation(Volume volume, StartRule.Candidate pod, PodLog log) {
        this.volume = volume;
        this.pod = pod;
        this.log = log;
    }

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        Release release = Release.ofThisPod();
        PodLog log = new PodLog(session.io());
        BackupAccess backup = new BackupAccess(session.flags(), log);
        Founder founder = new Founder(session, backup, log);
        StartRule.Candidate pod = new StartRule.Candidate(
                Namespace.variable("POD_NAME"), Namespace.variable("POD_UID"), Peers.hostOf(founder.peerUrl()));
        Preparation preparation = new Preparation(founder.volume(), pod, log);
        while (true) {
            try {
                if (preparation.step(release, founder, backup)) {
                    return;
                }
            } catch (IOException | UncheckedIOException e) {
                log.say("will try again: " + FileText.of(e));
            }
            Deadline.after(PAUSE).await();
        }
    }

    /** Returns whether the member may start. */
    private boolean step(Release release, Founder founder, BackupAccess backup)
            throws IOException, InterruptedException {
        ConfigMap stored = release.read();
        if (hasSeenState && !stored.exists()) {
            throw new IOException("the state was deleted, and the controller has not created it again");
        }
        hasSeenState = stored.exists();
        ClusterState state = stored.state();
        Peers.Presence others = volume.hasData() && state.bootstrap().isEmpty() && !state.isFounder(pod.uid())
                ? release.peers().around(pod.name(), state.settledRevision())
                : Peers.Presence.NONE;
        if (nextAttempt.isOver()) {
            attempt = Report.Attempt.NONE;
            nextAttempt = Deadline.NEVER;
        }
        ConfigMap reports = release.readReports();
        Map<String, String> data = reports.data();
        Report report =
                next(new StartRule(state, release.statefulSets().scale(), Report.allIn(data), others, backup::look));
        report.writeTo(data, pod.name());
        if (!reports.exists() && !report.isWaiting() && report.behindAt() == Report.NOT_BEHIND) {
            return true;
        }
        if (!reports.exists()) {
            throw new IOException("the ConfigMap for the volumes' reports is missing; apply the chart again");
        }
        if (!reports.save(data)) {
            return false;
        }
        if (isToBootstrap(state)) {
            bootstrap(founder, state);
        } else if (report.isWaiting()) {
            log.say((volume.hasData() ? "waiting: " : "this volume has no data; waiting: ") + reason(report, state));
        }
        return !report.isWaiting();
    }

    private String reason(Report report, ClusterState state) {
        if (report.isRefused()) {
            return pod.name() + " " + report.refusal();
        }
        return state.status().isEmpty() ? "the controller has not started" : state.status();
    }

    /** Changes the volume as the rule decides, and says what it holds. */
    Report next(StartRule rule) throws IOException {
        ClusterState state = rule.state();
        volume.adoptNext(state.incarnation());
        Optional<DataDirectory> found = volume.inPlace();
        StartRule.Decision decision = rule.decide(pod, found, this::read);
        if (decision instanceof StartRule.SetAside reason) {
            log.say(
                    switch (reason) {
                        case MEMBER_REMOVED ->
                            "this volume's member was removed; kept its data as " + volume.keepAsRemoved();
                        case CLUSTER_WENT_ON ->
                            "the cluster goes on without these data; kept them as "
                                    + volume.keepFromBefore(state.incarnation());
                    });
            decision = rule.decide(pod, Optional.empty(), this::read);
        }
        if (decision instanceof StartRule.Wait) {
            return report(true, "", Report.NOT_BEHIND);
        } else if (decision instanceof StartRule.Refuse refuse) {
            return report(true, refuse.text(), refuse.isBehind() ? state.sampled() : Report.NOT_BEHIND);
        } else if (decision == StartRule.Start.JOINS_EMPTY) {
            volume.setIncarnation(state.incarnation());
            log.say("the cluster serves, so this member joins it");
        } else if (found.orElseThrow().incarnation() < state.incarnation()) {
            // An operator may have emptied the directory under a running pod, whose member then joined again.
            volume.setIncarnation(state.incarnation());
        }
        return report(
                false, "", decision == StartRule.Start.CATCHES_UP_AS_MINORITY ? state.sampled() : Report.NOT_BEHIND);
    }

    private Report report(boolean isWaiting, String refusal, long behindAt) throws IOException {
        List<DataDirectory> found = volume.directories();
        read.keySet().retainAll(found);
        return new Report(
                pod.uid(),
                isWaiting,
                found.stream()
                        .filter(directory -> isWaiting || !directory.isInPlace())
                        .map(this::read)
                        .toList(),
                refusal,
                behindAt,
                attempt);
    }

    /** Damaged data are left to the member, which says what to do or rebuilds itself. */
    private DataDirectory read(DataDirectory directory) {
        return read.computeIfAbsent(directory, unread -> {
            try {
                return volume.read(unread);
            } catch (IOException | RuntimeException e) {
                log.say("cannot read " + unread.name() + ": " + FileText.of(e));
                return unread;
            }
        });
    }

    boolean isToBootstrap(ClusterState state) {
        return state.stopping().filter(List::isEmpty).isPresent()
                && state.bootstrap()
                        .filter(bootstrap -> bootstrap.founder().equals(pod.name())
                                && bootstrap.incarnation() != attempt.incarnation())
                        .filter(bootstrap -> !state.awaitsForcingPermit(bootstrap))
                        .isPresent();
    }

    /** The bootstrap may be cancelled or replaced meanwhile, and then its result is never used. */
    private void bootstrap(Founder founder, ClusterState state) throws InterruptedException {
        Bootstrap bootstrap = state.bootstrap().orElseThrow();
        try {
            founder.carryOut(bootstrap, state);
            attempt = new Report.Attempt(bootstrap.incarnation(), "");
            nextAttempt = Deadline.NEVER;
        } catch (IOException | UncheckedIOException e) {
            log.say(bootstrap.describe() + ", but " + FileText.of(e));
            attempt = new Report.Attempt(bootstrap.incarnation(), FileText.of(e));
            nextAttempt = Deadline.after(PAUSE_AFTER_PROBLEM);
        }
    }
}
