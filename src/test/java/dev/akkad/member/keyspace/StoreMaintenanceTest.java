package dev.akkad.member.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.Machine;
import dev.akkad.machine.mvcc.KeyspaceHash;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.keyspace.corruption.CheckCommand;
import dev.akkad.member.keyspace.maintenance.ReclaimCommand;
import dev.akkad.member.keyspace.read.Reader;
import dev.akkad.member.keyspace.read.ReaderQueue;
import dev.akkad.member.keyspace.read.Readers;
import dev.akkad.member.peer.codec.SampleReport;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.environment.MemoryPorts;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.runtime.time.ManualClock;
import dev.akkad.raft.Entry;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A keyspace whose hash reader and store writer work only when the test lets them. */
final class StoreMaintenanceTest {
    private final ManualClock clock = new ManualClock();
    private final MemberContext member = MemberContexts.of(1, List.of(), clock);
    private final ReaderQueue hashes = new ReaderQueue();
    private final BehaviorTestKit<Reader.Command> hasher = BehaviorTestKit.create(hashes.reader(member.forReaders()));
    private final TestInbox<ReclaimCommand> reclaimer = TestInbox.create();
    private final BehaviorTestKit<KeyspaceCommand> keyspace = BehaviorTestKit.create(KeyspaceActor.create(
            member.forKeyspace(),
            new KeyspaceActor.Parts(
                    TestInbox.<GuardianCommand>create().getRef(),
                    new MemoryPorts(new Disk(new DiskListener() {}).open()),
                    new Readers(List.of(hashes), List.of(hashes), hashes, hashes, member.inFlight().pending),
                    member.watches(),
                    TestInbox.<LeaseCommand>create().getRef(),
                    reclaimer.getRef(),
                    () -> {},
                    TestInbox.<CheckCommand>create().getRef(),
                    new Supervision(BehaviorDecorator.NONE, new ActorMeters(), () -> 0, (ending, reason) -> {}))));
    private final Machine machine = member.machineState().opened();
    private long index;

    private List<Outcome> waitFor(long id) {
        List<Outcome> answers = new ArrayList<>();
        member.inFlight()
                .pending
                .register(new PendingRequests.Waiting(id, PendingRequests.Kind.PROPOSAL, 0, answers::add));
        return answers;
    }

    private List<Outcome> apply(Request request) {
        List<Outcome> answers = waitFor(++index);
        Entry entry = new Entry(index, 1, Entry.Kind.COMMAND, EntryCodec.encode(index, request));
        keyspace.run(new KeyspaceCommand.Apply(List.of(entry)));
        settle();
        return answers;
    }

    private List<Outcome> overwriteAndCompact() {
        apply(new Request.Put(Bytes.utf8("k"), Bytes.utf8("v"), 0, false, false, false));
        return apply(new Request.Compact(machine.revision(), true));
    }

    private void hashOne() {
        hasher.run(Reader.Next.INSTANCE);
        settle();
    }

    private void writeStore() {
        keyspace.<StoreWriter.Write>childTestKit(
                        keyspace.<StoreWriter.Write>childInbox("store-writer").getRef())
                .run(StoreWriter.Write.NOW);
        settle();
    }

    private void settle() {
        while (keyspace.selfInbox().hasMessages()) {
            keyspace.runOne();
        }
    }

    @Test
    void compactionsThatComeFasterThanTheirHashesStillDelete() {
        for (int round = 1; round <= 30; round++) {
            overwriteAndCompact();
            overwriteAndCompact();
            hashOne();

            assertThat(machine.removedRevisions()).isGreaterThanOrEqualTo(round - 1);
        }
    }

    @Test
    void aCompactionDeletesNothingBeforeItIsHashed() {
        overwriteAndCompact();
        overwriteAndCompact();
        overwriteAndCompact();
        assertThat(machine.removedRevisions()).isZero();

        hashOne();
        hashOne();

        assertThat(machine.compactionHashes())
                .extracting(KeyspaceHash::revision)
                .containsExactly(3L, 2L);
        assertThat(machine.finishedCompactRevision()).isEqualTo(3);
        assertThat(machine.removedRevisions()).isOne();
    }

    @Test
    void aPhysicalCompactionIsAnsweredWithoutWaitingForLaterOnes() {
        List<Outcome> first = overwriteAndCompact();
        List<Outcome> second = overwriteAndCompact();

        hashOne();

        assertThat(first).singleElement().isInstanceOf(Outcome.Done.class);
        assertThat(second).isEmpty();
    }

    @Test
    void anAppliedPhysicalCompactionDoesNotTimeOut() {
        List<Outcome> answers = overwriteAndCompact();
        member.inFlight().pending.expire(Long.MAX_VALUE, waiting -> EtcdError.TIMEOUT);
        hashOne();
        assertThat(answers).singleElement().isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aDefragmentationWaitsOnlyForEarlierCompactions() {
        overwriteAndCompact();
        waitFor(100);
        keyspace.run(new KeyspaceCommand.Defragment(100));
        overwriteAndCompact();
        writeStore();
        assertThat(member.maintenance().defragmentations).isEmpty();

        hashOne();
        writeStore();

        assertThat(member.maintenance().defragmentations).hasSize(1);
        assertThat(reclaimer.hasMessages()).isTrue();
    }

    @Test
    void reclaimingBeginsOnceDeletionsAreWritten() {
        overwriteAndCompact();
        hashOne();
        writeStore();
        overwriteAndCompact();
        hashOne();
        assertThat(reclaimer.hasMessages()).isFalse();

        writeStore();

        assertThat(reclaimer.getAllReceived()).containsExactly(ReclaimCommand.Reclaim.INSTANCE);
    }

    @Test
    void aReadHoldsACompactionOnlyBrieflyIfTheDataFillASmallerVotersHeap() {
        machine.bootstrapMembers(List.of(new MemberRecord(2, "m2", List.of("http://m2"), List.of(), false)));
        HeapPlan small = new HeapPlan(1 << 20);
        while (!small.isNearLimit(machine.heap().bytes())) {
            apply(new Request.Put(Bytes.utf8(index + "k".repeat(1000)), Bytes.EMPTY, 0, false, false, false));
        }
        ReadPins.Pin pin = member.inFlight().pins.pin().hold(machine.revision());
        overwriteAndCompact();
        hashOne();

        clock.pass(30_000);
        keyspace.run(StoreMaintenance.CompactSome.INSTANCE);
        assertThat(pin.isHeld()).as("while the other voter's heap is unknown").isTrue();

        long now = clock.monotonicMillis();
        member.peerState().connections.heard(2, now);
        member.peerState().reports.told(2, SampleReport.of(report -> report.heapBytes = small.heapBytes()), now);
        keyspace.run(StoreMaintenance.CompactSome.INSTANCE);
        assertThat(pin.isHeld()).isFalse();
    }

    @Test
    void aRunningReadKeepsOnlyWhatItSeesAndDelaysNoPut() {
        Request.Put put = new Request.Put(Bytes.utf8("k"), Bytes.EMPTY, 0, false, false, false);
        apply(put);
        apply(put);
        ReadPins.Pin pin = member.inFlight().pins.pin().hold(machine.revision());

        List<Outcome> physical = overwriteAndCompact();
        hashOne();

        assertThat(machine.removedRevisions()).isOne();
        assertThat(machine.history().retainedRevision()).isEqualTo(3);
        assertThat(apply(put)).hasSize(1);
        assertThat(physical).isEmpty();

        pin.close();
        keyspace.run(StoreMaintenance.CompactSome.INSTANCE);

        assertThat(machine.removedRevisions()).isEqualTo(2);
        assertThat(physical).hasSize(1);
    }
}
