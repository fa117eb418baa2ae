package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A removed member may be the only one that knows of the commit, while the others still need its vote. */
@ExtendWith(Quiet.class)
@Slow
final class LastToKnowTest {
    private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(3);
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long ELECTION_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Shorter than an election time-out, so that the other one campaigns first. */
    private static final long DOWN_NANOS = TimeUnit.SECONDS.toNanos(4);

    @Test
    void aRemovedMemberStaysForTheVoteThatTheOthersNeed() {
        try (World world = quiet(2)) {
            List<SimMember> members = world.members();
            SimMember stays = members.get(members.get(0).leads() ? 0 : 1);
            SimMember goes = members.get(members.get(0).leads() ? 1 : 0);

            // The leader dies when both have the removal on disk: the other one leads next, and commits its own.
            long writes = journalWrites(world);
            remove(world, stays, goes);
            run(world, () -> journalWrites(world) == writes + 2);
            stays.crash();
            world.later(DOWN_NANOS, stays::start);
            run(world, () -> goes.node().members().size() == 1);
            assertThat(stays.node().members()).hasSize(2);

            goes.crash();
            stays.crash();
            goes.start();
            stays.start();

            run(world, stays::leads);
            run(world, goes::isGone);
            assertThat(world.findings().all()).isEmpty();
        }
    }

    /** One of the remaining members is cut off. */
    @Test
    void aRemovedMemberStaysUntilTheOthersKnow() {
        try (World world = quiet(3)) {
            List<SimMember> followers =
                    world.members().stream().filter(member -> !member.leads()).toList();
            SimMember leader = world.members().stream()
                    .filter(SimMember::leads)
                    .findFirst()
                    .orElseThrow();
            SimMember stays = followers.get(0);
            SimMember goes = followers.get(1);

            world.nemesis().stop(); // it would heal a cluster that serves no client
            world.network().cutTo(stays.id());
            world.network().cutFrom(stays.id());
            remove(world, leader, goes);
            run(world, () -> goes.node().members().size() == 2);
            world.loop().run(world.loop().nowNanos() + 4 * ELECTION_NANOS, () -> false);
            assertThat(goes.isGone()).isFalse();

            world.network().mend();
            run(world, goes::isGone);
            run(world, () -> leader.leads() || stays.leads());
        }
    }

    /** An idle cluster, whose elections take longer than the second after which a removed member may stop. */
    private static World quiet(int members) {
        Options options = Scenario.GUARDS
                .options(1)
                .with(Setting.MEMBERS, members)
                .with(Setting.CLIENTS, 0)
                .with(Setting.STRICT, 0)
                .with(Setting.TICK_MILLIS, 100)
                .with(Setting.ELECTION_TICKS, ELECTION_NANOS / TimeUnit.MILLISECONDS.toNanos(100));
        Chance.seedThisThread(options.seed());
        World world = new World(options, Trace.NONE);
        world.start();
        world.loop().run(QUIET_NANOS, () -> false);
        return world;
    }

    private static void remove(World world, SimMember asked, SimMember removed) {
        world.clientNetwork()
                .ask(
                        asked,
                        (node, reply) -> node.changeMembers(MemberChange.Kind.REMOVE, removed.id(), List.of(), reply),
                        outcome -> {},
                        () -> {});
    }

    private static long journalWrites(World world) {
        return world.tally().of("journal writes");
    }

    private static void run(World world, BooleanSupplier condition) {
        world.loop().run(world.loop().nowNanos() + LIMIT_NANOS, condition);
        assertThat(condition.getAsBoolean()).isTrue();
    }
}
