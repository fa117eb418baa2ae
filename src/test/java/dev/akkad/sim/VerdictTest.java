package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.machine.request.LastBackup;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.WatchStream;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.Finding;
import dev.akkad.member.health.verdict.Finding.Kind;
import dev.akkad.member.health.verdict.MemberView;
import dev.akkad.member.health.verdict.Verdicts;
import dev.akkad.sim.judge.Minority;
import dev.akkad.sim.judge.Recovery;
import dev.akkad.sim.loop.Chance;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Trace;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The verdicts of simulated members, from their real reports: a lasting fault is named, and healing ends it. */
@ExtendWith(Quiet.class)
@Slow
final class VerdictTest {
    private static final Options CALM = Scenario.GUARDS.options(1);
    private static final Duration LASTING = Duration.ofSeconds(15);

    /** Longer than elections and slow writes are remembered. */
    private static final Duration MEMORY = Duration.ofMinutes(11);

    private static void inWorld(Options options, Consumer<World> run) {
        Chance.seedThisThread(options.seed());
        try (World world = new World(options, Trace.NONE)) {
            run.accept(world);
            assertThat(world.findings().all()).isEmpty();
        }
    }

    /** The cluster must be healthy before the script, and again once all its faults are healed. */
    private static void play(Options options, Consumer<Stage> script) {
        inWorld(
                options,
                world -> Stage.play(world, stage -> {
                    assertHealthy(world);
                    script.accept(stage);
                    world.network().mend();
                    world.members().forEach(SimMember::heal);
                    world.members().forEach(SimMember::start);
                    stage.pass(Duration.ofSeconds(90));
                    disarm(stage);
                    assertHealthy(world);
                }));
    }

    private static void disarm(Stage stage) {
        for (Response.AlarmMember alarm : stage.leader().node().status().alarms()) {
            stage.ask(
                    stage.leader(), new Request.Alarm(Request.Alarm.Action.DEACTIVATE, alarm.memberId(), alarm.type()));
        }
    }

    private static void pass(World world, Duration time) {
        world.loop().run(world.loop().nowNanos() + time.toNanos(), () -> false);
    }

    private static List<Finding> verdict(World world, SimMember judge) {
        List<Supplier<ClusterView>> survey = new ArrayList<>();
        world.loop()
                .submit(judge.host(), () -> survey.add(judge.node().diagnosis().survey("")));
        pass(world, Duration.ofMillis(500));
        return Verdicts.of(survey.get(0).get());
    }

    private static List<SimMember> running(World world) {
        return world.members().stream().filter(SimMember::isUp).toList();
    }

    private static void assertHealthy(World world) {
        assertAllSay(world, Kind.HEALTHY);
    }

    private static void assertAllSay(World world, Kind... kinds) {
        for (SimMember judge : running(world)) {
            List<Finding> findings = verdict(world, judge);
            assertThat(findings)
                    .as("%s says %s", judge.name(), findings)
                    .extracting(Finding::kind)
                    .containsExactly(kinds);
        }
    }

    private static void assertNames(Stage stage, SimMember judge, Kind kind, SimMember faulty) {
        List<Finding> findings = verdict(stage.world, judge);
        assertThat(findings)
                .as("%s says %s", judge.name(), findings)
                .filteredOn(finding -> finding.kind() == kind)
                .flatExtracting(Finding::members)
                .extracting(MemberView::name)
                .contains(faulty.name());
    }

    private static void write(Stage stage, SimMember member) {
        for (int i = 0; i < LASTING.toSeconds(); i++) {
            stage.send(member, new Question.Submit(Stage.put("k", 1, 0)));
            stage.pass(Duration.ofSeconds(1));
        }
    }

    private static SimMember addLearner(Stage stage) {
        stage.pass(Duration.ofSeconds(5));
        stage.world.recruiter().add(MemberChange.Kind.ADD_LEARNER);
        stage.await("a learner is added", () -> stage.world.members().size() == 4);
        SimMember learner = stage.world.members().get(3);
        learner.start();
        stage.pass(LASTING);
        return learner;
    }

    @ParameterizedTest
    @EnumSource
    @Group.Simulation
    void everyOtherMemberNamesAFaultyFollowerOrLeader(Minority fault) {
        Kind expected = switch (fault) {
            case DEAD, DEAF, MUTE -> Kind.MEMBER_GONE;
            case HANGING, STUCK -> Kind.MEMBER_STUCK;
            case FULL -> Kind.NO_SPACE;
        };
        for (boolean isLeader : List.of(false, true)) {
            play(CALM, stage -> {
                SimMember faulty = isLeader ? stage.leader() : stage.followers().get(0);
                SimMember sound = stage.followers().get(1);
                fault.harm(stage.world, faulty);
                write(stage, sound);
                running(stage.world).stream()
                        .filter(judge -> !judge.equals(faulty))
                        .forEach(judge -> assertNames(stage, judge, expected, faulty));
                if (faulty.isUp()) {
                    assertThat(verdict(stage.world, faulty).get(0).kind().severity)
                            .isNotEqualTo(Finding.Severity.GOOD);
                }
                if (fault == Minority.HANGING) {
                    faulty.crash(); // its write never returns
                }
            });
        }
    }

    @Test
    void aLearnerThatWasJustAddedIsGoneOnlyIfItNeverAnswers() {
        play(CALM, stage -> {
            stage.pass(LASTING);
            stage.world.recruiter().add(MemberChange.Kind.ADD_LEARNER);
            stage.await("a learner is added", () -> stage.world.members().size() == 4);
            stage.isolate(stage.world.members().get(3)); // the recruiter starts it
            assertThat(verdict(stage.world, stage.leader()))
                    .extracting(Finding::kind)
                    .containsExactly(Kind.NOT_SERVING);

            stage.pass(LASTING);
            assertThat(verdict(stage.world, stage.leader()))
                    .extracting(Finding::kind)
                    .containsExactly(Kind.LEARNER_GONE);
        });
    }

    @Test
    void aFollowerThatAppliesNothingIsNamedEverywhere() {
        play(CALM, stage -> {
            SimMember stuck = stage.followers().get(0);
            stuck.keepBusy(LASTING.multipliedBy(2).toNanos());
            write(stage, stage.leader());
            assertNames(stage, stage.leader(), Kind.MEMBER_STUCK, stuck);
            assertNames(stage, stage.followers().get(1), Kind.MEMBER_STUCK, stuck);
            assertNames(stage, stuck, Kind.STUCK, stuck);
        });
    }

    @Test
    @Group.Simulation
    void theThirdMemberNamesABrokenLink() {
        play(CALM, stage -> {
            SimMember cut = stage.followers().get(0);
            stage.world.network().cut(stage.leader().id(), cut.id());
            write(stage, stage.leader());
            assertNames(stage, cut, Kind.NO_LEADER, cut);
            stage.pass(LASTING);
            assertThat(verdict(stage.world, cut)).extracting(Finding::kind).doesNotContain(Kind.STUCK);
            Stream.of(Kind.LINK_DOWN, Kind.NOT_SERVING)
                    .forEach(kind -> assertNames(stage, stage.followers().get(1), kind, cut));
        });
    }

    @Test
    @Group.Simulation
    void aLostMajorityAndASlowStartAreNamed() {
        play(CALM, stage -> {
            SimMember last = stage.leader();
            List<SimMember> others = stage.followers();
            others.forEach(SimMember::crash);
            write(stage, last);
            assertAllSay(stage.world, Kind.NO_MAJORITY);
            others.get(0).nextOpeningTakes(LASTING.multipliedBy(2));
            others.forEach(SimMember::start);
            stage.pass(LASTING);
            assertNames(stage, last, Kind.NOT_SERVING, others.get(0));
        });
    }

    @Test
    @Group.Simulation
    void aSlowWatcherOfAnotherMemberIsNamed() {
        play(CALM, stage -> {
            SimMember slow = stage.followers().get(0);
            WatchStream unread = stage.watch(slow, "k", 1, new Stage.Watch());
            for (int i = 0; i < 60; i++) {

                stage.ask(slow, Stage.put("k", 500_000, 0));
            }
            stage.pass(LASTING);
            assertNames(stage, stage.leader(), Kind.SLOW_WATCHER, slow);
            stage.on(slow, unread::close);
        });
    }

    @Test
    @Group.Simulation
    void transfersAreNoFlappingAndADeadLearnerIsNamed() {
        play(CALM, stage -> {
            SimMember learner = addLearner(stage);
            for (int i = 0; i < 7; i++) {
                stage.moveLeader(stage.followers().get(0));
                stage.pass(Duration.ofSeconds(1));
            }
            assertHealthy(stage.world);
            learner.crash();
            stage.pass(LASTING);
            assertAllSay(stage.world, Kind.LEARNER_GONE);
        });
    }

    @Test
    @Group.Simulation
    void flappingIsNamedAlsoByALearnerAndHidesNothing() {
        play(CALM, stage -> {
            addLearner(stage);
            for (int i = 0; i < 7; i++) {
                stage.isolate(stage.leader());
                stage.pass(LASTING);
                stage.world.network().mend();
                stage.pass(LASTING);
            }
            stage.followers().get(0).crash();
            stage.pass(LASTING);
            assertAllSay(stage.world, Kind.MEMBER_GONE, Kind.RESTLESS);
            stage.pass(MEMORY);
        });
    }

    @Test
    @Group.Simulation
    void leadersThatCrashInTurnAreFlapping() {
        play(CALM, stage -> {
            for (SimMember next : stage.world.members()) {
                assertHealthy(stage.world); // and they exchange reports, which simulated members do only on request
                if (!next.equals(stage.leader())) {
                    stage.moveLeader(next);
                }
                next.crash();
                stage.pass(LASTING);
                next.start();
                stage.pass(LASTING);
            }

            assertAllSay(stage.world, Kind.RESTLESS);
            stage.pass(MEMORY);
        });
    }

    @Test
    @Group.Simulation
    void aStaleBackupIsKnownAfterRestartsAndOnANewMember() {
        play(CALM, stage -> {
            LastBackup backup = new LastBackup(stage.leader().clock().wallMillis(), 10_000);
            stage.ask(stage.leader(), new Request.ReportBackup(backup));
            assertHealthy(stage.world);
            stage.world.members().forEach(SimMember::crash);
            stage.world.members().forEach(SimMember::start);
            stage.pass(LASTING);
            addLearner(stage);
            assertAllSay(stage.world, Kind.STALE_BACKUP);
            stage.ask(stage.leader(), new Request.ReportBackup(LastBackup.NONE));
        });
    }

    @ParameterizedTest
    @EnumSource(
            names = {"SPLIT_VOTE", "SLOW_DISKS", "ANY_ACTOR", "SNAPSHOT_RACE", "STUCK_STORE", "REBORN_RAFT", "REPLICAS"
            })
    @Group.Simulation
    void aClusterThatHasRecoveredFromRandomFaultsIsHealthy(Scenario scenario) {
        inWorld(scenario.options(1), world -> {
            world.start();
            pass(world, Duration.ofSeconds(world.options().of(Setting.SECONDS)));
            new Recovery(world).run();
            pass(world, MEMORY);
            assertHealthy(world);
        });
    }
}
