package dev.akkad.sim.cutover;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import dev.akkad.tools.cutover.CutOverProtocol;
import dev.akkad.tools.cutover.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Scripts in which the cluster takes over from etcd, by the {@link CutOverProtocol} of {@code akkadctl follow}. Clients
 * write through the fronts throughout. In the end one cluster takes writes, and it has all that were acknowledged.
 */
public final class Takeovers {
    private static final int CALL_MILLIS_MAX = 20;
    private static final int THINK_MILLIS_MAX = 50;
    private static final int PAUSE_MILLIS_MAX = 1000;
    private static final int ATTEMPTS = 6;
    private static final long BUMP = 1_000_000;

    private interface Steps {
        void run() throws Refusal, InterruptedException;
    }

    private final Stage stage;
    private final World world;
    private final SplittableRandom random;
    private final SimEtcd etcd;
    private final SimTarget target;
    private final CutOverProtocol<RuntimeException> protocol;
    private final Set<String> acknowledged = new TreeSet<>();
    private boolean isEtcdUp = true;
    private boolean areClientsUp = true;
    private long stateIds;
    private long puts;

    private Takeovers(Stage stage) {
        this.stage = stage;
        this.world = stage.world;
        this.random = world.options().stream("takeovers");
        this.etcd = new SimEtcd(() -> pause(CALL_MILLIS_MAX));
        this.target = new SimTarget(stage, random);
        this.protocol = new CutOverProtocol<>(etcd, target, () -> ++stateIds);
    }

    /** A standby that has lost all its disks is a new cluster, as that of every script is at first. */
    public static void startWiped(Stage stage) {
        Takeovers script = new Takeovers(stage);
        script.play(() -> {
            stage.pass(Duration.ofSeconds(stage.world.options().of(Setting.SECONDS)));
            stage.expect("etcd has every acknowledged write", script.etcd.keys().containsAll(script.acknowledged));
            script.obey(script.refusalOfReplicator());
            script.cutOver();
        });
    }

    public static void disarm(Stage stage) {
        Takeovers script = new Takeovers(stage);
        script.seed();
        script.play(script::cutOverWithDisarms);
    }

    public static void promoteAndReturn(Stage stage) {
        Takeovers script = new Takeovers(stage);
        script.seed();
        script.play(script::loseEtcdForAWhile);
    }

    /** The promoted cluster gets no client. etcd goes on, or was never its source. */
    public static void promoteAsDrill(Stage stage) {
        Takeovers script = new Takeovers(stage);
        boolean isSource = script.random.nextBoolean();
        script.seed();
        script.putAtEtcd("copied");
        script.promote(isSource ? script.etcd.id() : ~script.etcd.id());
        if (isSource) {
            script.putAtEtcd("later");
        }
        try {
            stage.expect(
                    "a live cluster is not fenced",
                    !succeeds(() -> script.protocol.fence(false)) && script.etcd.takesWrites());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void promote(long source) {
        target.submit(new Request.SetHistory(Request.SetHistory.Step.FOLLOW, Lineage.UNKNOWN.inCluster(source)));
        drain();
        Request promotion =
                new StandbyRequest.Transition(target.status().state().id(), Mode.SERVING, ++stateIds, 0, BUMP);
        world.compactor().expect(target.submit(promotion).revision());
        target.awaitMembers();
    }

    private void play(Steps steps) {
        world.nemesis().resume();
        write();
        try {
            steps.run();
        } catch (Refusal | InterruptedException e) {
            stage.expect("the cut-over succeeds", false, "it stops with: " + e.getMessage());
        }
        pause(PAUSE_MILLIS_MAX);
        areClientsUp = false;
        world.nemesis().stop();
        world.nemesis().healAndSuspendUntil(Long.MAX_VALUE);
        stage.expect("only the target takes writes", target.status().state().isServing() && !etcd.takesWrites());
        stage.expect(
                "the target has every acknowledged write",
                List.copyOf(acknowledged).stream().allMatch(this::isAtTarget));
    }

    private void cutOverWithDisarms() throws Refusal, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            CutOverProtocol<RuntimeException>.Attempt steps = begin();
            drain();
            if (random.nextBoolean()) { // otherwise the command is killed here
                etcd.disarm();
                putAtEtcd("direct" + attempt);
                stage.expect("a cut-over without its fence is not decided", !succeeds(steps::decide));
            }
            stage.expect(
                    "the cut-over is aborted",
                    protocol.resolve() == CutOverProtocol.Result.ABORTED && etcd.takesWrites());
            world.tally().count("cut-overs aborted");
        }
        cutOver();
        etcd.disarm();
        stage.expect(
                "a repetition finds the cut-over complete", protocol.resolve() == CutOverProtocol.Result.COMPLETED);
        protocol.fence(false);
    }

    private void loseEtcdForAWhile() throws Refusal, InterruptedException {
        pause(PAUSE_MILLIS_MAX);
        isEtcdUp = false;
        promote(etcd.id());
        int before = acknowledged.size();
        stage.await("the promoted cluster takes a write", () -> acknowledged.size() > before);
        isEtcdUp = true;
        obey(refusalOfReplicator());
    }

    private Refusal.Kind refusalOfReplicator() throws InterruptedException {
        try {
            protocol.resolve();
            return Refusal.Kind.OTHER;
        } catch (Refusal e) {
            return e.kind();
        }
    }

    /** Does what {@code akkadctl follow} advises. */
    private void obey(Refusal.Kind kind) throws Refusal, InterruptedException {
        if (kind == Refusal.Kind.NOT_A_STANDBY) {
            stage.expect(
                    "the advice to seed the target again loses no write",
                    etcd.keys().containsAll(acknowledged));
            seed();
        } else {
            stage.expect("the replicator says that both clusters take writes", kind == Refusal.Kind.SUPERSEDED);
            protocol.fence(false);
        }
    }

    /** Makes the empty cluster a standby. */
    private void seed() {
        target.transition(target.transition(target.status(), Mode.FENCED, ++stateIds, 0), Mode.STANDBY, ++stateIds, 0);
        target.awaitMembers();
    }

    private CutOverProtocol<RuntimeException>.Attempt begin() throws Refusal, InterruptedException {
        pause(PAUSE_MILLIS_MAX);
        CutOverProtocol<RuntimeException>.Attempt steps = protocol.attempt(++stateIds);
        steps.hold();
        steps.fence();
        return steps;
    }

    private void cutOver() throws Refusal, InterruptedException {
        CutOverProtocol<RuntimeException>.Attempt steps = begin();
        drain();
        steps.decide();
    }

    private static boolean succeeds(Steps steps) throws InterruptedException {
        try {
            steps.run();
            return true;
        } catch (Refusal e) {
            return false;
        }
    }

    private void drain() {
        Standby status = target.status();
        List<StandbyRequest.Replayed> revisions = etcd.keys().stream()
                .skip(status.revision() - Keyspace.EMPTY_REVISION)
                .map(key -> new StandbyRequest.Replayed(List.of((Request.Op) Stage.put(key, 1, 0)), 0))
                .toList();
        target.submit(
                new StandbyRequest.Replay(status.state().id(), List.of(), status.revision() + 1, revisions, List.of()));
    }

    /** A client of the fronts, for as long as the script lasts. */
    private void write() {
        if (!areClientsUp) {
            return;
        }
        SimMember member = target.randomMember();
        Standby status = member.isUp() ? member.node().standby() : null;
        Mode mode = status == null ? Mode.HELD : status.state().modeOfFronts(false);
        String key = "k" + ++puts;
        if (mode == Mode.SERVING) {
            Consumer<Outcome> answered = outcome -> {
                if (outcome instanceof Outcome.Done) {
                    acknowledged.add(key);
                }
            };
            world.clientNetwork().ask(member, new Question.Submit(Stage.put(key, 1, 0)), answered, () -> {});
        } else if (mode == Mode.STANDBY && isEtcdUp && !putAtEtcd(key)) {
            world.unsafe(member.name() + " relays a client to the fenced etcd");
        }
        world.laterMillis(1 + random.nextInt(THINK_MILLIS_MAX), this::write);
    }

    private boolean putAtEtcd(String key) {
        return etcd.put(key) && acknowledged.add(key);
    }

    private boolean isAtTarget(String key) {
        Request read = new Request.Range(KeyRange.single(Bytes.utf8(key)), 0, false, Request.RangeOptions.DEFAULT);
        return !((Response.Range) target.submit(read)).kvs().isEmpty();
    }

    private void pause(int millisMax) {
        stage.pass(Duration.ofMillis(1 + random.nextInt(millisMax)));
    }
}
