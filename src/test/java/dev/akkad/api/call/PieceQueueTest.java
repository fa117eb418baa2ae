package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.ClientPort;
import dev.akkad.api.PortFixture;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** In each trace a letter is a piece, and a dot is a pass of the loop, in which it reads its sockets. */
@Timeout(60)
final class PieceQueueTest {
    private static final long PIECE_NANOS = PieceQueue.SHARE_NANOS_MAX / 4;

    private final Vertx vertx = ClientPort.vertx(1);
    private final Context context = vertx.getOrCreateContext();
    private final Inbox inbox = new Inbox(new VertxLoop(context));
    private final StringBuilder trace = new StringBuilder();
    private final CompletableFuture<String> done = new CompletableFuture<>();
    private long nanos;
    private int piecesLeft;
    private final PieceQueue queue = new PieceQueue(new VertxLoop(context), inbox, () -> nanos);

    @AfterEach
    void close() {
        PortFixture.await(vertx.close());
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
            var unused = ((ContextInternal) context)
                    .nettyEventLoop()
                    .schedule(() -> pass(passNanos), 0, TimeUnit.NANOSECONDS);
        }
    }
}
