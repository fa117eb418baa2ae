package dev.akkad.api.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.ManualLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HandshakesTest {
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int WAITING_MAX = 100;
    private static final int PROBE = -1;

    private final ManualLoop loop = new ManualLoop();
    private final Queue<Runnable> pool = new ArrayDeque<>();
    private final Handshakes handshakes = new Handshakes(loop, WAITING_MAX, pool::add);
    private final List<Integer> begun = new ArrayList<>();
    private final List<Integer> closed = new ArrayList<>();
    private boolean offloads;

    /** Its first step takes a millisecond, and its client never answers. */
    private final class Client implements Handshakes.Hello {
        private final int number;

        Client(int number) {
            this.number = number;
        }

        @Override
        public boolean isFromGrpc() {
            return number != PROBE;
        }

        @Override
        public void begin(Executor cryptography) {
            begun.add(number);
            loop.pass(MILLISECOND);
            if (offloads) {
                cryptography.execute(() -> {});
            }
        }

        @Override
        public void close() {
            closed.add(number);
        }
    }

    private void arrive(int first, int last) {
        IntStream.rangeClosed(first, last).forEach(number -> handshakes.add(new Client(number)));
    }

    private void turns(int count) {
        IntStream.range(0, count).forEach(i -> loop.turn());
    }

    @Test
    void theLoopReadsItsSocketsBetweenHandshakesAndTheOldestHelloIsMostlyFirst() {
        arrive(1, 5);
        loop.turn();
        assertThat(begun).containsExactly(1);

        arrive(6, 6);
        turns(5);

        assertThat(begun).containsExactly(1, 2, 3, 6, 4, 5);
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void aProbeInTheMiddleOfACrowdWaitsForThreeHandshakesAtMost() {
        arrive(1, 40);
        turns(2);
        arrive(PROBE, PROBE);
        arrive(41, 80);

        turns(4);
        assertThat(begun).contains(PROBE);

        turns(WAITING_MAX);
        assertThat(begun).hasSize(81).doesNotHaveDuplicates();
    }

    @Test
    void handshakesGetAsMuchTimeAsOtherWorkUpToALimit() {
        arrive(1, 50);

        loop.pass(5 * MILLISECOND);
        loop.turn();
        assertThat(begun).hasSize(5);

        loop.pass(1000 * MILLISECOND);
        loop.turn();
        assertThat(begun).hasSize(5 + (int) (Handshakes.SHARE_NANOS_MAX / MILLISECOND));
    }

    @Test
    void clientsThatFallSilentAfterTheirHelloHoldNoPlace() {
        arrive(1, WAITING_MAX);

        turns(WAITING_MAX);

        assertThat(begun).hasSize(WAITING_MAX);
    }

    @Test
    void noHandshakeBeginsWhileTheCryptographyOfOthersWaits() {
        offloads = true;
        arrive(1, 20);
        turns(20);
        assertThat(begun).hasSize(Handshakes.TASKS_MAX);

        pool.remove().run();
        loop.pass(MILLISECOND);
        turns(20);

        assertThat(begun).hasSize(Handshakes.TASKS_MAX + 1);
    }

    @Test
    void aStaleHelloOrOneWhoseClientHasGoneCostsNoCryptography() {
        Client gone = new Client(PROBE);
        arrive(1, 2);
        loop.pass(Handshakes.STALE_NANOS);
        arrive(3, 3);
        handshakes.remove(handshakes.add(gone));

        turns(5);

        assertThat(closed).containsExactly(1, 2);
        assertThat(begun).containsExactly(3);
    }

    @Test
    void beyondTheLimitTheOldestHelloIsClosed() {
        arrive(1, WAITING_MAX + 2);

        assertThat(closed).containsExactly(1, 2);
    }

    @Test
    void aBurstThatIsSoonServedOrAFewLateHellosAreNoCrowd() {
        arrive(1, WAITING_MAX);
        turns(WAITING_MAX);
        arrive(1, Handshakes.CROWD_HELLOS - 1);
        loop.pass(Handshakes.CROWD_WAIT_NANOS);
        loop.turn();

        assertThat(handshakes.isCrowded()).isFalse();
    }

    @Test
    void aLoopIsCrowdedWhileManyHellosWaitLongAndShortlyAfter() {
        arrive(1, Handshakes.CROWD_HELLOS);
        loop.pass(Handshakes.CROWD_WAIT_NANOS);
        turns(Handshakes.CROWD_HELLOS);
        assertThat(handshakes.isCrowded()).isTrue();

        loop.pass(Handshakes.CROWD_NANOS);
        assertThat(handshakes.isCrowded()).isFalse();
    }
}
