package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.PortFixture;
import dev.akkad.api.port.PortLoop;
import dev.akkad.api.port.PortThreads;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In each trace a letter is a piece, and a dot is a pass of the loop, in which it reads its sockets. */
@Timeout(60)
final class PieceQueueTest {
    private static final long PIECE_NANOS = PieceQueue.SHARE_NANOS_MAX / 4;

    private final PortThreads threads = new PortThreads("test", 1);
    private final PortLoop loop = threads.firstLoop();
    private final Inbox inbox = new Inbox(loop);
    private final StringBuilder trace = new StringBuilder();
    private final CompletableFuture<String> done = new CompletableFuture<>();
    private long nanos;
    private int piecesLeft;
    private final PieceQueue queue = new PieceQueue(loop, inbox, () -> nanos);

    @AfterEach
    void close() {
        PortFixture.await(threads.close());
    }

    @Test
    void aQuietLoopReadsAfterEachPieceAndAnswersTakeTurns() throws Exception {
        assertThat(run(0, "ab", 3)).isEqualTo("a.b.a.b.a.b");
    }

    @Test
    void aBusyLoopGivesPiecesAsMuchTimeAsTheRest() throws Exception {
        assertThat(run(2 * PIECE_NANOS, "a", 6)).contains(".aa.").doesNotContain("aaa");
    }

    @Test
    void aLongPauseEarnsOnlyABoundedShare() throws Exception {
        assertThat(run(100 * PIECE_NANOS, "a", 12)).contains(".aaaa.").doesNotContain("aaaaa");
    }

    @Test
    void anAnswerThatFailsDoesNotHoldUpTheOthers() throws Exception {
        inbox.execute(() -> queue.add(() -> {
            throw new IllegalStateException("on purpose");
        }));

        assertThat(run(0, "a", 2)).isEqualTo("a.a");
    }

    private String run(long passNanos, String answers, int piecesEach) throws Exception {
        inbox.execute(() -> {
            piecesLeft = answers.length() * piecesEach;
            answers.chars().forEach(name -> send((char) name, piecesEach));
            pass(passNanos);
        });
        return done.get().replaceFirst("^\\.+", "");
    }

    private void send(char name, int pieces) {
        queue.add(() -> {
            trace.append(name);
            nanos += PIECE_NANOS;
            if (--piecesLeft == 0) {
                done.complete(trace.toString());
            } else if (pieces > 1) {
                send(name, pieces - 1);
            }
        });
    }

    private void pass(long passNanos) {
        trace.append('.');
        nanos += passNanos;
        if (!done.isDone()) {
            loop.afterReading(() -> pass(passNanos));
        }
    }
}
