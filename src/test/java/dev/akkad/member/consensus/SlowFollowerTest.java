package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.RaftCommand;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.raft.Input;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import dev.akkad.raft.Raft;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import dev.akkad.raft.Step;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A learner that receives its snapshot so slowly that the leader's log no longer holds what follows it: two real cores
 * and a real disk. The leader is the only voter.
 */
final class SlowFollowerTest {
    private static final long LEADER = 1;
    private static final long SLOW = 2;
    private static final Membership MEMBERS =
            new Membership(new TreeSet<>(List.of(LEADER)), new TreeSet<>(List.of(SLOW)));

    @TempDir
    Path directory;

    private final MemberContext member = MemberContexts.of(LEADER, new ArrayList<>());
    private final TestInbox<RaftCommand> shell = TestInbox.create();
    private final Raft leader = core(LEADER, true);
    private final Raft slow = core(SLOW, false);
    private final Deque<Message> wire = new ArrayDeque<>();
    private DataDir data;
    private BehaviorTestKit<OverflowKeeper.Command> keeper;
    private LogOverflows overflows;
    private int snapshotsNeeded;

    private static Raft core(long id, boolean isFounded) {
        RaftLog log = new RaftLog();
        if (isFounded) {
            log.apply(new RaftEvent.Bootstrapped(MEMBERS));
        }
        MemberSettings settings = MemberContexts.settings(id, MemberSettings.AutoCompaction.OFF);
        return Raft.recover(RaftTuning.of(settings), new SplittableRandom(id), log, 0);
    }

    @BeforeEach
    void lead() throws IOException {
        data = DataDir.open(directory);
        data.found(new Identity(1, LEADER, "m"));
        member.machineState().storeOpened(data.openStore());
        keeper = BehaviorTestKit.create(OverflowKeeper.create(member.machineState(), shell.getRef()));
        overflows = new LogOverflows(keeper::getRef, 1 << 20);
        carryOut(leader, leader.step(Input.Campaign.INSTANCE));
        deliverAll();
        assertThat(snapshotsNeeded).isOne();
    }

    @AfterEach
    void close() throws IOException {
        member.machineState().closeStore();
        data.close();
    }

    /** Disks are quick, and messages wait on the wire. */
    private void carryOut(Raft core, Step first) {
        for (Step step = first; ; step = core.step(new Input.Persisted(step.sequence()))) {
            wire.addAll(step.messages());
            wire.addAll(step.messagesAfterWrite());
            snapshotsNeeded += (int) step.signals().stream()
                    .filter(Step.SnapshotNeeded.class::isInstance)
                    .count();
            for (Step.Signal signal : step.signals()) {
                if (signal instanceof Step.OverflowNeeded needed) {
                    overflows.read(needed.to(), needed.after(), leader);
                }
            }
            if (step.events().isEmpty()) {
                return;
            }
        }
    }

    private void deliverAll() {
        while (!wire.isEmpty()) {
            Message message = wire.remove();
            Raft to = message.to() == LEADER ? leader : slow;
            carryOut(to, to.step(new Input.Receive(message)));
        }
    }

    private void write(int entries) {
        carryOut(leader, leader.step(new Input.Propose(Collections.nCopies(entries, Bytes.utf8("v")))));
    }

    /** As when memory runs short. */
    private void dropLog(long neededAfter) {
        long upTo = leader.committed();
        overflows.dropping(leader, neededAfter, upTo);
        carryOut(leader, leader.step(new Input.Overflowed(overflows.keptAfter(leader))));
        carryOut(leader, leader.step(new Input.Compact(upTo)));
    }

    private void keeperWorks() {
        while (keeper.selfInbox().hasMessages()) {
            keeper.runOne();
        }
        for (RaftCommand command : shell.getAllReceived()) {
            Input read = overflows.heard((OverflowKeeper.Reply) command);
            if (read != null) {
                carryOut(leader, leader.step(read));
            }
        }
    }

    /** One heartbeat, its answer, and the reads that follow from it. */
    private void heartbeat() {
        for (int tick = 0; tick < 5; tick++) {
            carryOut(leader, leader.step(Input.Tick.INSTANCE));
        }
        for (int turn = 0; turn < 3; turn++) {
            deliverAll();
            keeperWorks();
        }
    }

    private void install(long index) {
        wire.add(new Message.InstallSnapshot(leader.term(), LEADER, SLOW, index, leader.term(), MEMBERS));
        carryOut(leader, leader.step(new Input.SnapshotSent(SLOW, true)));
        deliverAll();
        assertThat(leader.matchIndex(SLOW)).isEqualTo(index);
    }

    @Test
    void catchesUpHoweverMuchWasDroppedMeanwhile() {
        write(5);
        long snapshot = leader.committed();
        write(10);
        dropLog(snapshot);
        keeperWorks();
        write(10);
        dropLog(snapshot);
        keeperWorks();
        write(3);

        assertThat(overflows.isWholeAfter(snapshot, leader)).isTrue();
        install(snapshot);
        for (int turn = 0; turn < 3; turn++) {
            keeperWorks();
            deliverAll();
        }

        assertThat(slow.lastIndex()).isEqualTo(leader.lastIndex());
        assertThat(slow.committed()).isEqualTo(leader.committed());
        assertThat(snapshotsNeeded).as("one was enough").isOne();
    }

    @Test
    void entriesLostInTransitAreReadAgain() {
        long snapshot = leader.committed();
        write(10);
        dropLog(snapshot);
        install(snapshot);
        keeperWorks();
        wire.clear();

        heartbeat();

        assertThat(slow.lastIndex()).isEqualTo(leader.lastIndex());
        assertThat(snapshotsNeeded).isOne();
    }

    @Test
    void runsFollowEachOtherWithoutAnAnswerAndAreNotRepeated() {
        long snapshot = leader.committed();
        for (int run = 0; run < 3; run++) {
            write(10);
            dropLog(snapshot);
            keeperWorks();
        }
        install(snapshot);

        for (int turn = 0; turn < 100; turn++) {
            keeperWorks();
            carryOut(leader, leader.step(Input.Tick.INSTANCE));
            carryOut(
                    leader,
                    leader.step(new Input.Receive(new Message.HeartbeatResponse(leader.term(), SLOW, LEADER, 0))));
        }

        assertThat(wire)
                .filteredOn(message -> message instanceof Message.AppendRequest append
                        && !append.entries().isEmpty())
                .extracting(message -> ((Message.AppendRequest) message).prevIndex())
                .containsExactly(snapshot, snapshot + 10, snapshot + 20);
    }

    /** The entries that the log dropped last are written before anything is read. */
    @Test
    void aDiskSlowerThanAnElectionTimeoutCausesNoSecondSnapshot() {
        long snapshot = leader.committed();
        write(10);
        dropLog(snapshot);
        install(snapshot);

        for (int tick = 0; tick < 200; tick++) {
            carryOut(leader, leader.step(Input.Tick.INSTANCE));
            deliverAll();
        }
        assertThat(snapshotsNeeded).isOne();
        keeperWorks();
        deliverAll();

        assertThat(slow.lastIndex()).isEqualTo(leader.lastIndex());
    }

    /** Otherwise memory would hold the entries that the log was compacted to free. */
    @Test
    void aDiskThatDoesNotKeepUpIsGivenNoMore() {
        long snapshot = leader.committed();
        write(10);
        dropLog(snapshot);
        write(10);
        dropLog(snapshot);

        assertThat(overflows.isWholeAfter(snapshot, leader)).isFalse();
        keeperWorks();
        assertThat(keeper.isAlive()).isFalse();
    }

    /** A leader may be deposed, fall behind and be given a snapshot while it still sends one itself. */
    @Test
    void aLogThatASnapshotHasReplacedIsNotKeptWithAGap() {
        long snapshot = leader.committed();
        write(10);
        dropLog(snapshot);
        keeperWorks();
        write(10);
        install(leader.committed());
        write(3);
        deliverAll();
        assertThat(slow.committed()).isGreaterThan(slow.firstIndex());

        overflows.dropping(slow, snapshot, slow.committed());

        assertThat(overflows.isWholeAfter(snapshot, slow)).isFalse();
        keeperWorks();
        assertThat(keeper.isAlive()).isFalse();
    }

    @Test
    void nothingIsKeptWithoutASlowFollower() {
        write(10);
        dropLog(Long.MAX_VALUE);

        assertThat(keeper.selfInbox().hasMessages()).isFalse();
    }
}
