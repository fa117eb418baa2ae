package dev.akkad.member.consensus.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotWindowTest {
    private static final Bytes PIECE = Bytes.wrap(new byte[SnapshotWindow.PIECE_BYTES_MAX]);
    private static final int PIECES = 1_000;

    /** The last link holds more than the largest window, which then sets the rate. */
    @ParameterizedTest
    @CsvSource({"1, 600, 4, 99", "20, 150, 6, 99", "100, 150, 18, 97", "1000, 1, 4, 99", "10000, 150, 64, 6"})
    void fillsTheLinkWithAboutTwiceWhatItHolds(long megabits, long roundTripMillis, int piecesMax, int percentUsed) {
        long pieceNanos = PIECE.length() * 8_000L / megabits;
        SnapshotWindow window = new SnapshotWindow();
        Deque<Long> acknowledgements = new ArrayDeque<>();
        long now = 0;
        long freeAt = 0;

        for (int offset = 1; offset <= PIECES; offset++) {
            while (window.hasRoom()) {
                window.add(PIECE, false, now);
                freeAt = Math.max(freeAt, now) + pieceNanos;
                acknowledgements.add(freeAt + roundTripMillis * 1_000_000);
            }
            if (offset > PIECES / 2) {
                assertThat(acknowledgements).hasSizeLessThanOrEqualTo(piecesMax);
            }
            now = acknowledgements.remove();
            window.acknowledge(offset, now);
        }

        assertThat(100 * PIECES * pieceNanos / now).isGreaterThanOrEqualTo(percentUsed);
    }

    /** On a fast link: the sender reads a piece in 1 ms; the receiver takes half of that, and 8 ms for each sync. */
    @Test
    void theSenderGoesOnWhileTheReceiverSyncs() {
        long readNanos = 1_000_000;
        SnapshotWindow window = new SnapshotWindow();
        Deque<Long> acknowledgements = new ArrayDeque<>();
        long now = 0;
        long readAt = 0;
        long writtenAt = 0;

        for (int offset = 1; offset <= PIECES; offset++) {
            while (window.hasRoom()) {
                readAt = Math.max(readAt, now) + readNanos;
                boolean syncs = window.add(PIECE, false, now).offset() % 16 == 15;
                writtenAt = Math.max(writtenAt, readAt) + readNanos / 2 + (syncs ? 8 * readNanos : 0);
                acknowledgements.add(writtenAt);
            }
            assertThat(acknowledgements).hasSizeLessThanOrEqualTo(24);
            now = acknowledgements.remove();
            window.acknowledge(offset, now);
        }

        assertThat(100 * PIECES * readNanos / now).isGreaterThanOrEqualTo(97);
    }
}
