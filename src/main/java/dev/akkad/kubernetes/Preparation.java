package dev.akkad.kubernetes;

import dev.akkad.client.Deadline;
import dev.akkad.input.FileText;
import dev.akkad.toolkit.parser.Failure;
import dev.akkad.toolkit.session.Session;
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
    private final String pod;
    private final String uid;
    private final String host;
    private final PodLog log;

    /** What was read of each directory, for as long as that stays unchanged. */
    private final Map<Holding, Holding> read = new HashMap<>();

    private boolean hasSeenState;
    private Report.Attempt attempt = Report.Attempt.NONE;
    private Deadline nextAttempt = Deadline.NEVER;

    /** @param host of the member's peer URL */
    Preparation(Volume volume, String pod, String uid, String host, PodLog log) {
        this.volume = volume;
        this.pod = pod;
        this.uid = uid;
        this.host = host;
        this.log = log;
    }

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        Release release = Release.ofThisPod();
        PodLog log = new PodLog(session.io());
        BackupAccess backup = new BackupAccess(session.flags(), log);
        Seeding seeding = new Seeding(session, backup, log);
        Preparation preparation = new Preparation(
                seeding.volume(),
                Namespace.variable("POD_NAME"),
                Namespace.variable("POD_UID"),
                Peers.hostOf(seeding.peerUrl()),
                log);
        while (true) {
            try {
                if (preparation.step(release, seeding, backup)) {
                    return;
                }
            } catch (IOException | UncheckedIOException e) {
                log.say("will try again: " + FileText.of(e));
            }
            Deadline.after(PAUSE).await();
        }
    }

    /** Returns whether the member may start. */
    private boolean step(Release release, Seeding seeding, BackupAccess backup)
            throws IOException, InterruptedException {
        ConfigMap stored = release.read();
        if (hasSeenState && !stored.exists()) {
            throw new IOException("the state was deleted, and the controller has not created it again");
        }
        hasSeenState = stored.exists();
        ClusterState state = stored.state();
        Peers.Presence others = volume.hasData() && state.order().isEmpty() && !state.isSeed(uid)
                ? release.peers().around(pod, state.settledRevision())
                : Peers.Presence.NONE;
        if (nextAttempt.isOver()) {
            attempt = Report.Attempt.NONE;
            nextAttempt = Deadline.NEVER;
        }
        ConfigMap reports = release.readReports();
        Map<String, String> data = reports.data();
        Report report =
                next(new StartRule(state, release.statefulSets().scale(), Report.allIn(data), others, backup::look));
        report.writeTo(data, pod);
        if (!reports.exists() && !report.isWaiting() && report.behindAt() == Report.NOT_BEHIND) {
            return true;
        }
        if (!reports.exists()) {
            throw new IOException("the ConfigMap for the volumes' reports is missing; apply the chart again");
        }
        if (!reports.save(data)) {
            return false;
        }
        if (isToSeed(state)) {
            seed(seeding, state);
        } else if (report.isWaiting()) {
            log.say((volume.hasData() ? "waiting: " : "this volume has no data; waiting: ") + reason(report, state));
        }
        return !report.isWaiting();
    }

    private String reason(Report report, ClusterState state) {
        if (!report.doubt().isEmpty()) {
            return pod + " " + report.doubt();
        }
        return state.status().isEmpty() ? "the controller has not started" : state.status();
    }

    /** Changes the volume as the state requires, and says what it holds. */
    Report next(StartRule rule) throws IOException {
        ClusterState state = rule.state();
        volume.adoptNext(state.epoch());
        if (state.order().isPresent()) {
            return report(true, "", Report.NOT_BEHIND);
        }
        Optional<Holding> found =
                volume.holdings().stream().filter(Holding::isInPlace).findAny();
        if (found.isPresent()) {
            if (rule.rejoins(pod, found.get())
                    || state.isSeed(uid) && found.get().epoch() == state.epoch()) {
                return report(false, "", Report.NOT_BEHIND);
            }
            Holding data = read(found.get());
            StartRule.Decision decision = rule.decide(pod, host, data);
            if (rule.wasRemoved(pod, data)) {
                log.say("this volume's member was removed; kept its data as " + volume.keepAsRemoved());
            } else if (!decision.doubt().isEmpty()
                    && state.isAdmitted(pod, uid)
                    && rule.others() == Peers.Presence.SERVING) {
                log.say("the cluster goes on without these data; kept them as " + volume.keepFromBefore(state.epoch()));
            } else {
                // An operator may have emptied the directory under a running pod, whose member then joined again.
                if (decision.doubt().isEmpty() && data.epoch() < state.epoch()) {
                    volume.setEpoch(state.epoch());
                }
                return report(
                        !decision.doubt().isEmpty(),
                        decision.doubt(),
                        decision.isBehind() ? state.sampled() : Report.NOT_BEHIND);
            }
        }
        if (state.isAdmitted(pod, uid)) {
            volume.setEpoch(state.epoch());
            log.say("the cluster serves, so this member joins it");
        }
        return report(!state.isAdmitted(pod, uid), "", Report.NOT_BEHIND);
    }

    private Report report(boolean isWaiting, String doubt, long behindAt) throws IOException {
        List<Holding> found = volume.holdings();
        read.keySet().retainAll(found);
        return new Report(
                uid,
                isWaiting,
                found.stream()
                        .filter(holding -> isWaiting || !holding.isInPlace())
                        .map(this::read)
                        .toList(),
                doubt,
                behindAt,
                attempt);
    }

    /** Damaged data are left to the member, which says what to do or rebuilds itself. */
    private Holding read(Holding holding) {
        return read.computeIfAbsent(holding, unread -> {
            try {
                return volume.read(unread);
            } catch (IOException | RuntimeException e) {
                log.say("cannot read " + unread.directory() + ": " + FileText.of(e));
                return unread;
            }
        });
    }

    boolean isToSeed(ClusterState state) {
        return state.stopping().filter(List::isEmpty).isPresent()
                && state.order()
                        .filter(order -> order.seed().equals(pod) && order.epoch() != attempt.epoch())
                        .filter(order -> order.source() != Order.Source.SURVIVOR
                                || state.forcing().equals(pod))
                        .isPresent();
    }

    /** The order may be dropped or replaced meanwhile, and then its result is never used. */
    private void seed(Seeding seeding, ClusterState state) throws InterruptedException {
        Order order = state.order().orElseThrow();
        try {
            seeding.carryOut(order, state);
            attempt = new Report.Attempt(order.epoch(), "");
            nextAttempt = Deadline.NEVER;
        } catch (IOException | UncheckedIOException e) {
            log.say(order.describe() + ", but " + FileText.of(e));
            attempt = new Report.Attempt(order.epoch(), FileText.of(e));
            nextAttempt = Deadline.after(PAUSE_AFTER_PROBLEM);
        }
    }
}
