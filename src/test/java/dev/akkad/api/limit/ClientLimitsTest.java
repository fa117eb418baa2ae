package dev.akkad.api.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.limit.ClientLimits.WatchDecision;
import dev.akkad.api.limit.Demand.Kind;
import dev.akkad.api.limit.Throttle.Ticket;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.server.config.LimitsFile;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClientLimitsTest {
    private static final long SECOND = 1_000_000_000;

    private final ClientLimits limits = new ClientLimits(new QueueLimits(40, 10_000, 1, 1, 1, 1));

    private void rules(String... rules) {
        limits.setRules(LimitsFile.parse(
                ("[{" + String.join("},{", rules) + "}]").getBytes(StandardCharsets.UTF_8), warning -> {}));
    }

    private static Demand demand(String client, Kind kind, String prefix) {
        return new Demand(client, true, kind, List.of(KeyRange.prefixed(Bytes.utf8(prefix))), 0);
    }

    private Ticket ticket(String client, Kind kind) {
        return limits.tickets(demand(client, kind, "/a/"), 0).get(0);
    }

    private long passing(String client, long nowNanos) {
        return IntStream.range(0, 100)
                .filter(call -> ticket(client, Kind.READ).tryPass(nowNanos) == 0)
                .count();
    }

    private List<String> applied(Demand demand) {
        return limits.tickets(demand, 0).stream()
                .map(ticket -> ticket.rule().selector())
                .toList();
    }

    @Test
    void aBucketHoldsOneSecondsWorth() {
        rules("client: a, calls-per-second: 10");

        assertThat(passing("a", 0)).isEqualTo(10);
        assertThat(ticket("a", Kind.READ).tryPass(0)).isEqualTo(SECOND / 10);
        assertThat(passing("a", SECOND / 2)).isEqualTo(5);
        assertThat(passing("a", 60 * SECOND)).isEqualTo(10);
    }

    @Test
    void aRateBelowOnePassesSeldomAndZeroNever() {
        rules("client: a, calls-per-second: 0.5", "client: b, calls-per-second: 0");

        assertThat(List.of(passing("a", 0), passing("a", SECOND), passing("a", 2 * SECOND)))
                .containsExactly(1L, 0L, 1L);
        assertThat(passing("b", SECOND)).isZero();
    }

    @Test
    void aStarGivesEachClientABucketAndAPrefixAloneIsShared() {
        rules("client: '*', calls-per-second: 3");
        assertThat(passing("a", 0) + passing("b", 0)).isEqualTo(6);

        rules("prefix: /a/, calls-per-second: 3");
        assertThat(passing("a", 0) + passing("b", 0)).isEqualTo(3);
        assertThat(applied(new Demand(
                        "stranger",
                        false,
                        Kind.READ,
                        demand("", Kind.READ, "/a/").ranges(),
                        0)))
                .isEmpty();
    }

    @Test
    void theFirstRuleThatConcernsTheCallApplies() {
        rules(
                "client: root",
                "prefix: /try/, writes-per-second: 1, dry-run: true",
                "prefix: /e/, writes-per-second: 1",
                "client: '*', bytes-per-second: 1");

        assertThat(applied(demand("root", Kind.WRITE, "/e/"))).containsExactly("client=root");
        assertThat(passing("root", 0)).isEqualTo(100);
        assertThat(applied(demand("a", Kind.WRITE, "/e/x"))).containsExactly("prefix=/e/");
        assertThat(applied(demand("a", Kind.WRITE, "/e"))).containsExactly("prefix=/e/", "client=*");
        assertThat(applied(demand("a", Kind.WRITE, "/e."))).containsExactly("client=*");
        assertThat(applied(demand("a", Kind.LIST, ""))).containsExactly("client=*");
        assertThat(applied(demand("a", Kind.WRITE, "/try/"))).containsExactly("prefix=/try/", "client=*");
    }

    @Test
    void waitingWritesPassInOrderAndHoldUpNoRead() {
        rules("client: a, writes-per-second: 1, calls-per-second: 100");
        assertThat(ticket("a", Kind.WRITE).tryPass(0)).isZero();
        List<Ticket> woken = new ArrayList<>();
        List<Ticket> queue =
                Stream.generate(() -> ticket("a", Kind.WRITE)).limit(3).toList();
        queue.forEach(ticket -> ticket.enqueue(() -> woken.add(ticket)));

        assertThat(ticket("a", Kind.READ).tryPass(0)).isZero();
        assertThat(queue.get(1).tryPass(SECOND)).isEqualTo(Long.MAX_VALUE);
        assertThat(queue.get(0).tryPass(SECOND)).isZero();
        queue.get(1).close(0, false, SECOND);
        assertThat(woken).isEqualTo(queue.subList(1, 3));
        assertThat(queue.get(2).tryPass(2 * SECOND)).isZero();
    }

    @Test
    void oneLargeListPassesAndTheNextWaitsEvenIfTheyComeTogether() {
        rules("client: a, bytes-per-second: 1000");
        Ticket first = ticket("a", Kind.LIST);
        assertThat(first.tryPass(0)).isZero();
        first.close(3000, true, 0);

        assertThat(ticket("a", Kind.LIST).tryPass(0)).isEqualTo(3 * SECOND);
        assertThat(ticket("a", Kind.LIST).tryPass(3 * SECOND)).isZero();
        assertThat(ticket("a", Kind.LIST).tryPass(3 * SECOND)).isEqualTo(3 * SECOND);
    }

    @Test
    void aCancelledListPaysAtMostOneSecondsWorth() {
        rules("client: a, bytes-per-second: 1000");
        Ticket large = ticket("a", Kind.LIST);
        assertThat(large.tryPass(0)).isZero();
        large.close(20_000, true, 0);
        Ticket cancelled = ticket("a", Kind.LIST);
        assertThat(cancelled.tryPass(20 * SECOND)).isZero();

        cancelled.close(0, false, 20 * SECOND);

        assertThat(ticket("a", Kind.LIST).tryPass(20 * SECOND)).isEqualTo(SECOND);
    }

    @Test
    void theAdvanceForASmallListIsRefunded() {
        rules("client: a, bytes-per-second: 1000");
        List<Ticket> lists =
                Stream.generate(() -> ticket("a", Kind.LIST)).limit(3).toList();
        assertThat(lists.stream().map(list -> list.tryPass(0) == 0)).containsExactly(true, true, false);
        AtomicBoolean isWoken = new AtomicBoolean();
        lists.get(2).enqueue(() -> isWoken.set(true));

        lists.get(0).close(10, true, 0);

        assertThat(isWoken).isTrue();
        assertThat(lists.get(2).tryPass(0)).isZero();
    }

    @Test
    void aReloadKeepsBucketsAndCountsOpenWatches() {
        rules("client: a, calls-per-second: 3");
        Demand watch = demand("b", Kind.WATCH, "/a/");
        assertThat(passing("a", 0)).isEqualTo(3);
        assertThat(limits.openWatch(watch, 0)).isEqualTo(WatchDecision.ALLOWED);

        rules("client: b, watches: 0, dry-run: yes", "client: b, watches: 1", "client: a, calls-per-second: 3");

        assertThat(passing("a", 0)).isZero();
        assertThat(limits.openWatch(watch, 0)).isEqualTo(WatchDecision.REFUSED);
        limits.closeWatch(watch);
        assertThat(limits.openWatch(watch, 0)).isEqualTo(WatchDecision.OVER_A_DRY_RUN);
    }

    @Test
    void oneClientMayHoldATenthOfTheQueue() {
        WaitingRoom room = limits.room();

        assertThat(IntStream.range(0, 9).filter(call -> room.enter("many", 1))).hasSize(4);
        assertThat(IntStream.range(0, 9).filter(call -> room.enter("large", 1000)))
                .hasSize(1);
        assertThat(IntStream.range(0, 9).filter(call -> room.enter("other-" + call, 1)))
                .hasSize(5);
        room.leave("large", 1000);
        assertThat(room.enter("large", 1)).isTrue();
    }
}
