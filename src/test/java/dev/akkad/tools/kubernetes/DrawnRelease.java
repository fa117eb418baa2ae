package dev.akkad.tools.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * A release to which drawn things happen. In each round the controller takes a step, an init container examines a
 * volume, and an update looks for a pod. A change to any draw makes the record of {@link RecordedDecisionsTest} void.
 */
final class DrawnRelease {
    private static final int ROUNDS = 16;
    private static final Lineage OURS = Lineage.of(Examples.OURS, 0);
    private static final List<Lineage> LINEAGES = List.of(
            OURS,
            OURS,
            OURS,
            Lineage.UNKNOWN,
            Lineage.of(Examples.OTHER, 0),
            Lineage.restored(5, 20, OURS).named(0x33, 0),
            Lineage.restored(5, 20, OURS),
            Lineage.restored(5, 30, OURS).named(0x44, 0));

    private final Random random;
    private final Set<Object> kinds;
    private final StringBuilder transcript = new StringBuilder();
    private final Map<String, Pod> pods = new TreeMap<>();
    private final Map<String, Report> reports = new TreeMap<>();
    private ClusterState state = new ClusterState(Map.of(), "uid");
    private Scale scale;
    private BackupView backup = BackupView.NONE;
    private Lineage served = OURS;
    private Instant now = Examples.NOW;
    private int uids;
    private boolean wasBackupRead;

    /** @param kinds collects the constant, or else the class, of each decision */
    DrawnRelease(long seed, Set<Object> kinds) {
        this.kinds = kinds;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        scale = new Scale("a", oneOf(1, 2, 3, 3, 3, 5), oneOf(0, 0, 1));
    }

    /** Returns all that was decided, stored and said. */
    String play() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            now = now.plusSeconds(oneOf(0, 1, 1, 30, 60, 120));
            happen();
            control();
            prepare();
            update();
        }
        return transcript.toString();
    }

    private void happen() {
        if (chance(25)) {
            backup = drawBackup();
        }
        if (state.bootstrap().isPresent() && chance(55)) {
            attempt(state.bootstrap().get());
            return;
        }
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> scale.pods().forEach(name -> start(name, Pod.Phase.READY));
            case 3, 4 -> {
                pods.clear();
                scale.pods().forEach(name -> startWaiting(name, 0));
            }
            case 5 -> scale.pods().forEach(name -> startWaiting(name, 60));
            case 6, 7 -> startWaiting(drawName(), 50);
            case 8, 9 -> disturb(drawName());
            case 10 -> pods.remove(drawName());
            case 11 -> scale = new Scale("a", oneOf(0, 1, 2, 3, 3, 5), oneOf(0, 0, 1));
            case 12, 13 -> operate();
            case 14 -> damageState();
            default -> {}
        }
    }

    private void attempt(Bootstrap bootstrap) {
        Pod pod = pods.get(bootstrap.founder());
        if (pod == null || !pod.isPreparing() || chance(15)) {
            pod = start(bootstrap.founder(), Pod.Phase.PREPARING);
        }
        Report.Attempt attempt =
                new Report.Attempt(bootstrap.incarnation() - oneOf(0, 0, 0, 1), oneOf("", "", "it failed"));
        List<DataDirectory> held = drawDirectories(bootstrap.isAutomatic() ? 5 : 80);
        reports.put(pod.name(), new Report(pod.uid(), true, held, "", Report.NOT_BEHIND, attempt));
    }

    private Pod start(String name, Pod.Phase phase) {
        pods.put(name, Examples.pod(name, "uid" + uids++, phase));
        return pods.get(name);
    }

    private void startWaiting(String name, int percentWithData) {
        String uid = start(name, Pod.Phase.PREPARING).uid();
        List<DataDirectory> held = drawDirectories(percentWithData);
        String reason = held.stream().anyMatch(DataDirectory::isInPlace) ? oneOf("", "has old data") : "";
        long behindAt = oneOf(Report.NOT_BEHIND, state.sampled());
        reports.put(name, new Report(uid, chance(97), held, reason, behindAt, Report.Attempt.NONE));
    }

    private void disturb(String name) {
        String uid = pods.containsKey(name) && chance(70) ? pods.get(name).uid() : "uid" + uids++;
        pods.put(name, new Pod(name, uid, oneOf(Pod.Phase.values()), chance(25), chance(60), false));
        if (chance(20)) {
            state.admit(pods.get(name));
        }
    }

    private void operate() {
        if (state.bootstrap().isPresent() && chance(70)) {
            state.withdrawBootstrap();
        } else if (chance(25)) {
            state.dismiss(drawDirectory("data"));
            Optional.ofNullable(pods.get(drawName())).ifPresent(state::admit);
        } else {
            state.request(
                    new Bootstrap(
                            state.nextIncarnation(now),
                            oneOf("a-0", "a-0", "a-1"),
                            oneOf(Bootstrap.Source.values()),
                            false,
                            oneOf(0, 1),
                            oneOf(0, 20),
                            oneOf("data", "data", "data.removed"),
                            chance(40),
                            chance(30)),
                    drawDirectories(50));
        }
    }

    /** The ConfigMap is restored from a copy, lacks a key as that of an older release does, or is lost. */
    private void damageState() {
        Map<String, String> data = state.data();
        data.remove(oneOf("history-lineage", "has-run", "begun", "none"));
        state = new ClusterState(chance(20) ? Map.of() : data, oneOf("uid", "copy", "copy"));
    }

    private void control() {
        Volumes volumes = new Volumes("shop", scale, List.copyOf(pods.values()), reports);
        ClusterView view = drawView();
        ClusterRule rule = new ClusterRule(state, volumes, () -> backup);
        count(rule.decide(view));
        state.bootstrap().map(rule::progress).ifPresent(this::count);
        wasBackupRead = false;
        Reconciler.Step step = new Reconciler(state, volumes, this::readBackup, now).next(view);
        note(
                step.condition().reason,
                step.status(),
                step.restart().stream().map(Pod::uid).toList(),
                step.remove().map(ClusterView.Member::id),
                wasBackupRead,
                state.data());
        if (step.condition() == Reconciler.Condition.WAITING) {
            note(new Choices(volumes, state, backup, view instanceof ClusterView.Serving)
                    .text(volumes.directories(state, pod -> 20)));
        }
        note(backup.rivalOf(state.served(), state).map(Points.End::generation));
        step.restart().stream().filter(pod -> chance(85)).forEach(pod -> startWaiting(pod.name(), 50));
    }

    private ClusterView drawView() {
        boolean isAnyReady = pods.values().stream().anyMatch(Pod::isReady);
        if (!chance(isAnyReady ? 60 : 8)) {
            return chance(12) ? new ClusterView.Refusing("wrong password") : new ClusterView.Silent("no connection");
        }
        if (state.history() == 0 || chance(10)) {
            served = oneOf(LINEAGES);
        }
        List<ClusterView.Member> members = new ArrayList<>();
        for (String pod : List.of("a-0", "a-1", "a-2", "a-3", "a-4", "a-replica-0", "elsewhere")) {
            if (chance(scale.pods().contains(pod) ? 85 : 8)) {
                members.add(new ClusterView.Member(memberOf(pod), pod, scale.isVoter(pod) && chance(92)));
            }
        }
        return new ClusterView.Serving(new Position(0, served, drawRevision()), members);
    }

    private void prepare() throws IOException {
        String name = drawName();
        String uid = pods.containsKey(name) ? pods.get(name).uid() : "unknown";
        ClusterState seen = new ClusterState(state.data(), chance(85) ? "uid" : "copy");
        if (chance(20)) {
            seen.admit(Examples.pod(name, uid, Pod.Phase.PREPARING));
        }
        if (chance(70)) {
            seen.cancelBootstrap();
        }
        DrawnVolume volume = new DrawnVolume(drawDirectories(90, oneOf(0L, 7L, memberOf(name), memberOf(name))));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, UTF_8);
        PodLog log = new PodLog(new Io(InputStream.nullInputStream(), out, out, false));
        StartRule.Candidate pod = new StartRule.Candidate(name, uid, "a.shop");
        Preparation preparation = new Preparation(volume, pod, log);
        StartRule rule = new StartRule(seen, scale, reports, oneOf(Peers.Presence.values()), this::readBackup);
        count(rule.decide(pod, volume.inPlace(), unread -> volume.held.get(0)));
        wasBackupRead = false;
        Map<String, String> stored = new TreeMap<>();
        preparation.next(rule).writeTo(stored, name);
        String lines = said.toString(UTF_8).replaceAll("(?m)^\\S+ ", "").replace(System.lineSeparator(), ";");
        // The backup has no say about a removed member, so it does not matter whether it is read for one.
        note(stored, lines, preparation.isToBootstrap(seen), wasBackupRead && !lines.contains("was removed"));
    }

    private void update() {
        List<Pod> drawn = new ArrayList<>();
        List<String> answering = new ArrayList<>();
        int percentReady = oneOf(0, 70, 95);
        for (String name : scale.pods()) {
            Pod.Phase phase = chance(percentReady) ? Pod.Phase.READY : oneOf(Pod.Phase.values());
            if (chance(95)) {
                drawn.add(new Pod(name, name, phase, chance(12), false, chance(65)));
            }
            if (chance(85)) {
                answering.add(name);
            }
        }
        UpdateRule updates = new UpdateRule(state, scale, drawn, answering::contains);
        UpdateRule.Decision decision = updates.decide(chance(85));
        count(decision);
        note(
                decision instanceof UpdateRule.Replace next
                        ? Optional.of(next.pod().name())
                        : Optional.empty(),
                drawn.stream().map(updates::isSpare).toList(),
                updates.progress());
    }

    /** It notes each change, and each read of a store, in place of making it. */
    private final class DrawnVolume extends Volume {
        private final List<DataDirectory> held;

        DrawnVolume(List<DataDirectory> held) {
            super(Path.of("data"));
            this.held = held;
        }

        @Override
        List<DataDirectory> directories() {
            return held.stream()
                    .map(data -> new DataDirectory(
                            data.name(), data.incarnation(), data.member(), "", Position.of(Lineage.UNKNOWN), 0, now))
                    .toList();
        }

        @Override
        DataDirectory read(DataDirectory unread) {
            note("read", unread.name());
            return held.get(directories().indexOf(unread));
        }

        @Override
        void adoptNext(long incarnation) {
            note("adopt", incarnation);
        }

        @Override
        void setIncarnation(long incarnation) {
            note("mark", incarnation);
        }

        @Override
        Path keepFromBefore(long incarnation) {
            held.removeIf(DataDirectory::isInPlace);
            return Path.of("data.before-" + incarnation);
        }

        @Override
        Path keepAsRemoved() {
            held.removeIf(DataDirectory::isInPlace);
            return Path.of("data.removed");
        }
    }

    private List<DataDirectory> drawDirectories(int percentInPlace) {
        return drawDirectories(percentInPlace, 7);
    }

    private List<DataDirectory> drawDirectories(int percentInPlace, long member) {
        List<DataDirectory> held = new ArrayList<>();
        if (chance(percentInPlace)) {
            held.add(drawDirectory("data", member));
        }
        if (chance(12)) {
            held.add(drawDirectory(chance(90) ? "data.removed" : "data of mine"));
        }
        return held;
    }

    private DataDirectory drawDirectory(String name) {
        return drawDirectory(name, 7);
    }

    private DataDirectory drawDirectory(String name, long member) {
        return new DataDirectory(
                name,
                oneOf(0L, state.incarnation(), state.incarnation(), state.incarnation(), now.getEpochSecond() - 5),
                member,
                chance(92) ? oneOf("", "a", "a.shop", "a.shop.svc") : "a.prod",
                new Position(0, chance(50) ? served : oneOf(LINEAGES), chance(8) ? 0 : drawRevision()),
                oneOf(0, 0, 10),
                now);
    }

    private BackupView drawBackup() {
        if (chance(20)) {
            return new BackupView(List.of(), "no route");
        }
        List<Points.End> ends = new ArrayList<>();
        for (int count = oneOf(0, 1, 1, 1, 2); ends.size() < count; ) {
            Position end = new Position(0, chance(50) ? served : oneOf(LINEAGES), drawRevision());
            ends.add(new Points.End(ends.size() + 1, end, now.plusSeconds(oneOf(-1_000, 0, 1_000))));
        }
        return new BackupView(ends, "");
    }

    private BackupView readBackup() {
        wasBackupRead = true;
        return backup;
    }

    private long drawRevision() {
        return oneOf(10, 20, 20, 30, 40);
    }

    private String drawName() {
        return scale.pods().isEmpty() || chance(10) ? oneOf("a-0", "a-3", "a-replica-0") : oneOf(scale.pods());
    }

    private static long memberOf(String pod) {
        return Integer.toUnsignedLong(pod.hashCode());
    }

    private void count(Object decision) {
        kinds.add(decision instanceof Enum<?> ? decision : decision.getClass());
        if (decision instanceof StartRule.Refuse refuse) {
            kinds.add(refuse.reason());
        }
    }

    private void note(Object... facts) {
        transcript.append(List.of(facts)).append('\n');
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    @SafeVarargs
    private <T> T oneOf(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
