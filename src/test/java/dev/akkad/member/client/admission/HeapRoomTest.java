package dev.akkad.member.client.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.peer.codec.SampleReport;
import dev.akkad.member.peer.state.VoterHeaps;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Member 1 has a large heap. Member 2 has a small one, which the data fill. */
final class HeapRoomTest {
    private static final HeapPlan SMALL = new HeapPlan(8 << 20);
    private static final Request PUT = MachineKit.put("k", "v");

    private long nowMillis;
    private final MemberContext member = MemberContexts.of(1, List.of(), new Clock() {
        @Override
        public long monotonicNanos() {
            return TimeUnit.MILLISECONDS.toNanos(nowMillis);
        }

        @Override
        public long monotonicMillis() {
            return nowMillis;
        }

        @Override
        public long wallMillis() {
            return nowMillis;
        }
    });
    private final MachineKit kit = new MachineKit();
    private final HeapRoom room = new HeapRoom(member);

    private void found(boolean isLearner, long dataBytes) {
        kit.machine.bootstrapMembers(LongStream.of(1, 2, 3)
                .mapToObj(
                        id -> new MemberRecord(id, "m" + id, List.of("http://m" + id), List.of(), isLearner && id == 2))
                .toList());
        reportSmallHeap(0, /* stuckMillis= */ 0);
        for (int i = 0; kit.machine.heap().bytes() < dataBytes; i++) {
            kit.done(MachineKit.put("%06d".formatted(i) + "x".repeat(100), ""));
        }
    }

    private void reportSmallHeap(long dataBytes, long stuckMillis) {
        SampleReport report = new SampleReport();
        report.heapBytes = SMALL.heapBytes();
        report.heapDataBytes = dataBytes;
        report.stuckMillis = stuckMillis;
        nowMillis += 1000;
        member.peerState().connections.heard(2, nowMillis);
        member.peerState().reports.told(2, report.toReport(), nowMillis);
    }

    /** Applies the request unless it is refused. */
    private @Nullable EtcdError submit(Request request) {
        EtcdError refusal = room.refusal(kit.machine, Principal.NOBODY, request, room.cost(kit.machine, request, 0));
        if (refusal == null) {
            kit.apply(request);
        }
        return refusal;
    }

    @Test
    void allThatGrowsIsRefusedUntilTheSmallestVoterIsSilent() {
        found(false, SMALL.limitBytes());

        assertThat(Stream.of(
                                PUT,
                                MachineKit.then(MachineKit.put("a", "")),
                                new Request.LeaseGrant(1, 60),
                                new AuthRequest.RoleAdd("r"))
                        .map(this::submit))
                .containsOnly(EtcdError.NO_SPACE);
        assertThat(submit(new Request.Compact(2, false))).isNull();

        nowMillis += VoterHeaps.SILENCE_MILLIS + 1;
        assertThat(submit(PUT)).isNull();
    }

    @Test
    void grantsAreRefusedBeforePutsAndThoseOfTheLargestOwnerFirst() {
        found(false, 0);
        long id = 0;
        while (submit(new Request.LeaseGrant(++id, 60, "leaker")) == null) {
            assertThat(kit.machine.heap().bytes()).isLessThan(SMALL.limitBytes() / 100 * 86);
        }
        assertThat(submit(new Request.LeaseGrant(id, 60, "leaker"))).isEqualTo(EtcdError.NO_SPACE);

        while (submit(new Request.LeaseGrant(++id, 60, "client" + id)) == null) {
            assertThat(kit.machine.heap().bytes()).isLessThan(SMALL.limitBytes() / 100 * 96);
        }
        assertThat(kit.machine.heap().bytes()).isGreaterThan(SMALL.limitBytes() / 100 * 94);
        assertThat(submit(PUT)).isNull();
    }

    @Test
    void aLearnerSetsNoLimit() {
        found(true, SMALL.limitBytes());

        assertThat(submit(PUT)).isNull();
    }

    @Test
    void aPeersOwnAccountCountsUnlessItIsStuck() {
        found(false, 0);
        reportSmallHeap(SMALL.limitBytes(), /* stuckMillis= */ 0);
        assertThat(submit(PUT)).isEqualTo(EtcdError.NO_SPACE);

        reportSmallHeap(SMALL.limitBytes(), /* stuckMillis= */ 60_000);
        assertThat(submit(PUT)).isNull();
    }

    @Test
    void writesInFlightCountForEveryMember() {
        found(false, 0);
        PendingRequests pending = member.inFlight().pending;
        pending.register(new PendingRequests.Waiting(7, PendingRequests.Kind.PROPOSAL, 0, 1, outcome -> {})
                .growing(SMALL.limitBytes() / 3));
        assertThat(submit(PUT)).isEqualTo(EtcdError.TOO_MANY_REQUESTS);

        member.inFlight().refuse(7, EtcdError.TIMEOUT);
        assertThat(submit(PUT)).isNull();
    }

    @Test
    void aSmallRequestThatCopiesLargeValuesIsRefused() {
        found(false, 0);
        kit.done(MachineKit.put("k", "v".repeat(1 << 20)));

        assertThat(submit(new Request.Put(Bytes.utf8("k"), Bytes.EMPTY, 0, false, true, false)))
                .isEqualTo(EtcdError.NO_SPACE);
    }

    @Test
    void kubernetesBeginsItsCompactionsButCannotFillTheReserve() {
        found(false, 2 * SMALL.limitBytes());
        Request begin = MachineKit.then(MachineKit.put("compact_rev_key", "1"));

        assertThat(IntStream.range(0, 100).filter(i -> submit(begin) == null).count())
                .isEqualTo(HeapRoom.PASSES_MAX);
        kit.compactFully(kit.machine.revision());
        assertThat(submit(begin)).isNull();
    }

    @Test
    void aStoreFarBeyondTheLimitIsReducedInParts() {
        found(false, 2 * SMALL.limitBytes());
        assertThat(submit(MachineKit.delete(MachineKit.ALL))).isEqualTo(EtcdError.NO_HEAP_TO_DELETE);

        for (int part = 1; submit(PUT) != null; part++) {
            assertThat(submit(MachineKit.delete(MachineKit.keys("0", "%06d".formatted(100 * part)))))
                    .isNull();
            kit.compactFully(kit.machine.revision());
            assertThat(submit(PUT)).as("the write that frees the tombstones").isNull();
            kit.compactFully(kit.machine.revision());
        }

        assertThat(kit.machine.heap().bytes()).isLessThan(SMALL.limitBytes());
    }

    @Test
    void aStandbyRepeatsWhatItsFullSourceTookFromTheReserve() {
        found(false, SMALL.limitBytes() + SMALL.reserveBytes());
        Function<String, Request> replay = key -> new StandbyRequest.Replay(
                0, List.of(), 2, List.of(new StandbyRequest.Replayed(List.of(MachineKit.put(key, "")), 0)), List.of());

        assertThat(submit(replay.apply("compact_rev_key"))).isNull();
        assertThat(submit(replay.apply("k".repeat((int) SMALL.reserveBytes())))).isEqualTo(EtcdError.NO_SPACE);
    }
}
