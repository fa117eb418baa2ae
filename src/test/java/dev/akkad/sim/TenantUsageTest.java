package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.base.Bytes;
import dev.akkad.machine.Machine;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.tenant.Recount;
import dev.akkad.machine.tenant.TenantKit;
import dev.akkad.machine.tenant.TenantUsage;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every simulated member's tallies equal a recount of its own store, whatever it has been through. */
@ExtendWith(Quiet.class)
@Slow
final class TenantUsageTest {
    private static final Amounts LIMITS = new Amounts(60_000, 5, 3);
    private static final int ROUNDS = 16;

    private final List<List<Outcome>> answers = new ArrayList<>();
    private long lease;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Tier.current() == Tier.CHECK ? 1 : 8);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Group.Simulation
    @Tier.Check
    void throughTransactionsExpiriesCompactionsSnapshotsAndCrashes(long seed) {
        Options shortLog =
                Scenario.GUARDS.options(seed).with(Setting.SNAPSHOT_ENTRIES, 10).with(Setting.CATCH_UP_ENTRIES, 5);
        Chance.seedThisThread(seed);
        try (World world = new World(shortLog, Trace.NONE)) {
            Stage.play(world, stage -> play(stage, new Random(seed)));

            assertThat(world.findings().all()).isEmpty();
            assertThat(world.members()).anyMatch(member -> member.hasAdoptedSince(0));
            assertThat(answers.stream().flatMap(List::stream)).contains(new Outcome.Refused(EtcdError.NO_SPACE));
        }
    }

    private void play(Stage stage, Random random) {
        stage.ask(stage.leader(), new AuthRequest.UserAdd(User.ROOT, Bytes.EMPTY, true));
        stage.ask(stage.leader(), new AuthRequest.UserGrantRole(User.ROOT, User.ROOT));
        stage.ask(stage.leader(), new AuthRequest.Enable());
        stage.pass(Duration.ofSeconds(1));
        TenantKit.NAMES.forEach(
                name -> stage.response(send(stage, stage.leader(), "root", TenantKit.add(name, LIMITS))));
        for (int round = 0; round < ROUNDS; round++) {
            SimMember victim = stage.world.members().get(random.nextInt(3));
            write(stage, random);
            switch (round % 4) {
                case 0 -> victim.crash();
                case 1 -> Objects.requireNonNull(victim.process()).kill(ActorKind.KEYSPACE);
                default -> stage.isolate(victim);
            }
            write(stage, random);
            // After a minute, the leader no longer keeps its log for a follower.
            stage.pass(Duration.ofSeconds(round % 4 == 3 ? 70 : 3));
            write(stage, random);
            stage.world.network().mend();
            victim.start();
            stage.pass(Duration.ofSeconds(20));
            recount(stage, "round " + round);
        }
        assertThat(usage(stage.leader()))
                .as("all leases have expired")
                .allMatch(usage -> usage.used().leases() == 0);
    }

    private void write(Stage stage, Random random) {
        for (int i = 0; i < 25; i++) {
            SimMember member = stage.world.members().get(random.nextInt(3));
            String tenant = TenantKit.NAMES.get(random.nextInt(3));
            if (member.isUp()) {
                answers.add(
                        switch (random.nextInt(30)) {
                            case 0 ->
                                send(
                                        stage,
                                        member,
                                        "root",
                                        new Request.Compact(member.node().revision(), false));
                            case 1, 2, 3, 4, 5 -> send(stage, member, tenant, new Request.LeaseGrant(++lease, 3));
                            default -> send(stage, member, "root", TenantKit.drawWrite(random, lease));
                        });
            }
            stage.pass(Duration.ofMillis(random.nextInt(40)));
            stage.world.members().stream()
                    .filter(SimMember::leads)
                    .forEach(leader -> recount(leader, "between writes"));
        }
    }

    private static List<Outcome> send(Stage stage, SimMember member, String user, Request request) {
        return stage.send(
                member, (node, reply) -> node.as(Credentials.of(null, user)).submit(request, reply));
    }

    private static void recount(Stage stage, String when) {
        for (SimMember member : stage.world.members()) {
            recount(member, when);
            assertThat(usage(member)).as(when).hasSize(3).isEqualTo(usage(stage.leader()));
        }
    }

    /** While a restarted actor catches up, its predecessor's machine is still published beside the new store. */
    private static void recount(SimMember member, String when) {
        MachineState state = member.node().context().machineState();
        Machine machine = state.machine();
        if (machine != null && Objects.requireNonNull(state.store()).appliedIndex() == machine.appliedIndex()) {
            Recount.assertAgrees(member.name() + ", " + when, machine, Objects.requireNonNull(state.store()));
        }
    }

    private static List<TenantUsage> usage(SimMember member) {
        return Objects.requireNonNull(member.node().context().machineState().machine())
                .tenants()
                .all();
    }
}
