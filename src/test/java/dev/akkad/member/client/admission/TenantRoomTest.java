package dev.akkad.member.client.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.tenant.TenantKit;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.member.runtime.system.SystemClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three members share one machine here, and none sees the others' writes in flight. */
final class TenantRoomTest {
    private static final int KEYS = 320;

    /** A sixteenth of the limit, divided among two other members. */
    private static final int SHARE = KEYS / 32;

    private static final int QUOTA_BYTES = 16 << 20;
    private static final QueueLimits QUEUES = QueueLimits.forLog(1 << 20);

    private final MachineKit kit = new MachineKit(new MachineSettings(128, QUOTA_BYTES, 1));
    private final List<TenantRoom> members = IntStream.range(0, 3)
            .mapToObj(_ ->
                    new TenantRoom(() -> kit.machine, this::sendBarrier, QUEUES, HeapPool.UNLIMITED, new SystemClock()))
            .toList();
    private final Queue<Call> log = new ArrayDeque<>();
    private final List<EtcdError> refusals = new ArrayList<>();
    private final Queue<Barrier> barriers = new ArrayDeque<>();

    private record Barrier(Runnable onApplied, Runnable onFailed) {}

    private void sendBarrier(Runnable onApplied, Runnable onFailed) {
        barriers.add(new Barrier(onApplied, onFailed));
    }

    private final class Call {
        final TenantRoom room;
        final Request request;
        final TenantRoom.Write write;

        Call(int member, Request request) {
            this(member, request, 1);
        }

        Call(int member, Request request, int entryBytes) {
            this.room = members.get(member);
            this.request = request;
            this.write = new TenantRoom.Write(
                    request, entryBytes, kit.machine.tenants().growth(request), () -> log.add(this), error -> {
                        refusals.add(error);
                        end();
                    });
        }

        Call begin() {
            room.begin(write);
            return this;
        }

        void end() {
            room.end(write, false);
        }
    }

    @BeforeEach
    void found() {
        kit.machine.bootstrapMembers(LongStream.of(1, 2, 3)
                .mapToObj(id -> new MemberRecord(id, "m" + id, List.of("http://m" + id), List.of(), false))
                .toList());
        kit.done(TenantKit.add("a", new Amounts(Amounts.UNLIMITED, KEYS, Amounts.UNLIMITED)));
        kit.done(TenantKit.add("b", new Amounts(Amounts.UNLIMITED, KEYS, Amounts.UNLIMITED)));
    }

    private List<Call> create(int member, String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Call(member, MachineKit.put(prefix + i, "")).begin())
                .toList();
    }

    private void applyAll() {
        for (Call call = log.poll(); call != null; call = log.poll()) {
            kit.done(call.request);
            kit.store.sizeBytes(kit.store.sizeBytes() + Machine.cost(call.request));
            call.end();
        }
    }

    @Test
    void writesThatFitAreNeverRefusedHoweverManyComeAtOnce() {
        create(0, "/a/", KEYS + 1);
        assertThat(log).as("this member's share").hasSize(SHARE);

        applyAll();
        assertThat(kit.machine.liveKeys()).isEqualTo(KEYS);
        assertThat(refusals).containsExactly(EtcdError.NO_SPACE);
    }

    @Test
    void floodsAtAllMembersExceedTheLimitByAtMostASixteenth() {
        IntStream.range(0, 3).forEach(member -> create(member, "/a/" + member + "/", 2 * KEYS));

        applyAll();
        assertThat(kit.machine.liveKeys()).isBetween((long) KEYS, KEYS + 2L * SHARE);
        assertThat(refusals).hasSize((int) (6 * KEYS - kit.machine.liveKeys()));
    }

    @Test
    void soDoWritesThatStayInFlightWhileAnotherMemberTakesAllTheRoom() {
        create(1, "/a/1/", KEYS);
        create(2, "/a/2/", KEYS);
        List<Call> slow = List.copyOf(log);
        log.clear();
        create(0, "/a/0/", KEYS);
        applyAll();

        log.addAll(slow);
        applyAll();
        assertThat(kit.machine.liveKeys()).isEqualTo(KEYS + KEYS / 16);
    }

    @Test
    void floodsOfATenantWithoutALimitOnBytesStopShortOfTheQuota() {
        String value = "v".repeat(QUOTA_BYTES / 100);
        kit.done(TenantKit.add("c", TenantKit.NO_LIMITS));
        for (int i = 0; i < 150; i++) {
            new Call(i % 3, MachineKit.put("/c/" + i, value)).begin();
        }

        applyAll();
        assertThat(kit.machine.quota().isReached()).isFalse();
        assertThat(kit.machine.liveKeys()).isGreaterThan(90);
        assertThat(refusals).containsOnly(EtcdError.NO_SPACE);
    }

    @Test
    void aWaitingWriteIsAnsweredWhileASnapshotReplacesTheMachine() {
        kit.done(MachineKit.put("/a/kept", "v"));
        Call first = create(0, "/a/", 1).getFirst();
        new Call(0, new Request.Put(MachineKit.b("/a/kept"), Bytes.EMPTY, 0, false, true, false)).begin();

        kit.machine.release();
        first.end();
        assertThat(refusals).containsExactly(EtcdError.TIMEOUT);
    }

    @Test
    void oneTenantsQueueHoldsUpNoOther() {
        create(0, "/a/", KEYS);
        log.clear();

        assertThat(create(0, "/b/", 1)).containsExactlyElementsOf(log);
    }

    @Test
    void aTransactionWaitsAtOneTenantAfterTheOther() {
        create(0, "/a/", KEYS - 1);
        create(0, "/b/", KEYS - 1);
        new Call(0, MachineKit.then(MachineKit.put("/a/both", ""), MachineKit.put("/b/both", ""))).begin();

        applyAll();
        assertThat(kit.machine.liveKeys()).isEqualTo(2 * KEYS);
        assertThat(refusals).isEmpty();
    }

    @Test
    void aTransactionIsOvertakenAtNeitherOfItsTenants() {
        create(0, "/a/1", 2 * SHARE);
        create(0, "/b/1", 3 * SHARE);
        Call both = new Call(0, MachineKit.then(MachineKit.put("/a/both", ""), MachineKit.put("/b/both", ""))).begin();
        create(0, "/a/2", 5 * SHARE);
        create(0, "/b/2", 5 * SHARE);

        while (log.element() != both) {
            Call call = log.remove();
            kit.done(call.request);
            call.end();
        }
        assertThat(kit.machine.liveKeys()).isEqualTo(5 * SHARE);
    }

    @Test
    void aPutThatKeepsAValueCountsTheOneBeforeIt() {
        kit.done(TenantKit.add("c", TenantKit.bytes(1 << 20)));
        kit.done(MachineKit.put("/c/k", "small"));

        new Call(0, MachineKit.put("/c/k", "v".repeat(30_000))).begin();
        Request again = new Request.Put(MachineKit.b("/c/k"), MachineKit.b(""), 0, false, true, false);
        IntStream.range(0, 100).forEach(_ -> new Call(0, again).begin());
        applyAll();

        assertThat(kit.machine.tenants().all().getLast().used().bytes()).isBetween(1_000_000L, 1L << 20);
    }

    @Test
    void writesThatTimeOutKeepTheirShareUntilABarrierHasPassed() {
        create(0, "/a/old", SHARE).forEach(call -> call.room.end(call.write, true));
        log.clear();

        create(0, "/a/1", 2);
        barriers.remove().onFailed().run();
        create(0, "/a/2", 2);
        assertThat(log).isEmpty();

        barriers.remove().onApplied().run();
        assertThat(log).hasSize(4);
        create(0, "/a/3", KEYS);
        assertThat(log).hasSize(SHARE);
        assertThat(barriers).isEmpty();
    }

    @Test
    void aWriteThatWaitsBehindOnesThatTimeOutNeedsNoLaterWrite() {
        List<Call> calls = create(0, "/a/", SHARE + 1);
        log.clear();

        calls.subList(0, SHARE).forEach(call -> call.room.end(call.write, true));
        barriers.forEach(barrier -> barrier.onApplied().run());

        assertThat(log).containsExactly(calls.getLast());
    }

    @Test
    void aTenantsBacklogLeavesMostPlacesToTheOthers() {
        create(0, "/a/", QUEUES.requests() / 4);

        assertThat(refusals).containsOnly(EtcdError.TOO_MANY_REQUESTS).hasSizeGreaterThan(QUEUES.requests() / 9);
    }

    @Test
    void aTenantsBacklogLeavesMostBytesToTheOthers() {
        create(0, "/a/", SHARE);
        new Call(0, MachineKit.put("/a/large", ""), (int) (QUEUES.proposalBytes() / 7)).begin();
        assertThat(refusals).isEmpty();

        new Call(0, MachineKit.put("/a/small", "")).begin();
        assertThat(refusals).containsExactly(EtcdError.TOO_MANY_REQUESTS);
        assertThat(create(0, "/b/", 1)).isSubsetOf(log);
    }

    @Test
    void writesThatWereNotProposedGiveTheirRoomBack() {
        create(0, "/a/", KEYS).reversed().forEach(Call::end);
        Call expiredFirst = new Call(0, MachineKit.put("/a/late", ""));
        expiredFirst.end();
        expiredFirst.begin();
        assertThat(log).as("none of those that waited is proposed").hasSize(SHARE);
        log.clear();

        create(0, "/a/", KEYS);
        applyAll();
        assertThat(kit.machine.liveKeys()).isEqualTo(KEYS);
    }

    @Test
    void anOverwriteThatPassedForANewKeyIsNotRefusedAsOne() {
        kit.done(TenantKit.add("c", new Amounts(Amounts.UNLIMITED, 1_000_000, Amounts.UNLIMITED)));
        kit.done(MachineKit.put("/c/k", ""));
        Call overwrite = new Call(0, MachineKit.put("/c/k", ""));
        kit.done(new AuthRequest.TenantUpdate("c", new Amounts(Amounts.UNCHANGED, 1, Amounts.UNCHANGED), Capacity.ANY));

        assertThat(log).containsExactly(overwrite.begin());
    }

    @Test
    void aTenantAtItsLimitOfKeysStillOverwritesThem() {
        create(0, "/a/", KEYS);
        applyAll();

        create(1, "/a/", KEYS);
        assertThat(log).hasSize(KEYS);
    }
}
