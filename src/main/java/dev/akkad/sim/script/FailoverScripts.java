package dev.akkad.sim.script;

import dev.akkad.member.peer.remote.PeerTransport.Lane;
import dev.akkad.sim.network.Network;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.world.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The {@code Script}s about leaders that are suspected, rightly or wrongly. They need three members. */
public final class FailoverScripts {
    private static final int ROUNDS = 4;
    private static final Set<Lane> ALL_LANES = Set.of(Lane.values());

    private final Stage stage;
    private final Network network;
    private final Duration election;
    private final SimMember leader;
    private final List<SimMember> followers;
    private final long term;

    private FailoverScripts(Stage stage) {
        this.stage = stage;
        this.network = stage.world.network();
        this.election = stage.world.electionTimeout();
        this.leader = stage.leader();
        this.followers = stage.followers();
        this.term = term(leader);
    }

    public static void killLeaders(Stage stage) {
        for (int round = 0; round < ROUNDS; round++) {
            play(stage, FailoverScripts::kill);
            play(stage, FailoverScripts::killWhileAVoterLearnsLate);
            play(stage, FailoverScripts::killWhileAVoterNeverLearns);
        }
    }

    public static void raiseFalseAlarms(Stage stage) {
        play(stage, FailoverScripts::resetDuringAPause);
        play(stage, FailoverScripts::refuseBesideAnOpenConnection);
        play(stage, FailoverScripts::restartTheLeadersProxy);
        play(stage, FailoverScripts::rejectOneFollower);
        play(stage, FailoverScripts::rejectOneFollowerWhileTheOtherStarts);
    }

    private static void play(Stage stage, Consumer<FailoverScripts> incident) {
        stage.ask(stage.leader(), Stage.put("k", 1, 0));
        stage.pass(stage.world.electionTimeout());
        incident.accept(new FailoverScripts(stage));
        stage.world.network().mend();
        stage.world.members().forEach(SimMember::start);
        stage.pass(stage.world.electionTimeout().multipliedBy(4));
    }

    private void kill() {
        leader.crash();
        awaitSuccessor(election.dividedBy(2));
        stage.await("the vote was not split", Duration.ZERO, () -> term(stage.leader()) == term + 1);
    }

    private void killWhileAVoterLearnsLate() {
        killAheadOfOneVoter();
        stage.pass(election.dividedBy(4));
        network.mend();
        awaitSuccessor(election.dividedBy(3));
    }

    private void killWhileAVoterNeverLearns() {
        killAheadOfOneVoter();
        stage.pass(election.multipliedBy(3).dividedBy(4));
        expectSameTerm("silence takes an election time-out");
        awaitSuccessor(election.multipliedBy(3).dividedBy(2));
    }

    /** That voter's log is too short to win, and it does not see the leader's connections close. */
    private void killAheadOfOneVoter() {
        network.cut(leader.id(), followers.get(0).id());
        stage.ask(leader, Stage.put("k", 1, 0));
        leader.crash();
    }

    private void resetDuringAPause() {
        pauseLeader(election.dividedBy(2), follower -> network.reset(leader.id(), follower.id(), ALL_LANES));
        expectSameTerm("a leader that accepts connections stays");
    }

    private void refuseBesideAnOpenConnection() {
        pauseLeader(election.dividedBy(2), follower -> {
            network.reject(follower.id(), leader.id());
            network.reset(leader.id(), follower.id(), Set.of(Lane.ENTRIES));
        });
        expectSameTerm("a leader that has an open connection stays");
    }

    /** The leader dials again a little late, but within a heartbeat interval. */
    private void restartTheLeadersProxy() {
        stage.ask(leader, Stage.put("k", 1, 0));
        Duration tick = Duration.ofMillis(stage.world.options().of(Setting.TICK_MILLIS));
        pauseLeader(tick.multipliedBy(3).dividedBy(2), follower -> {
            network.reject(follower.id(), leader.id());
            network.reset(leader.id(), follower.id(), ALL_LANES);
        });
        stage.pass(election.dividedBy(2));
        expectSameTerm("a leader that is heard again stays");
    }

    private void rejectOneFollower() {
        network.reject(followers.get(0).id(), leader.id());
        network.reject(leader.id(), followers.get(0).id());
        stage.pass(election.dividedBy(2));
        expectSameTerm("one follower's suspicion starts no term");
    }

    private void rejectOneFollowerWhileTheOtherStarts() {
        network.clog(leader.id(), followers.get(1).id());
        followers.get(1).crash();
        followers.get(1).start();
        rejectOneFollower();
    }

    private void pauseLeader(Duration time, Consumer<SimMember> faultOfEachFollower) {
        stage.world.loop().pause(leader.host());
        followers.forEach(faultOfEachFollower);
        stage.pass(time);
        stage.world.loop().resume(leader.host());
    }

    private void awaitSuccessor(Duration limit) {
        stage.await("another member leads", limit, () -> followers.stream().anyMatch(SimMember::leads));
    }

    private void expectSameTerm(String rule) {
        stage.expect(rule, followers.stream().allMatch(follower -> term(follower) == term));
    }

    private static long term(SimMember member) {
        return member.node().status().raft().term();
    }
}
