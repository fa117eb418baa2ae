package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Damage;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

final class DeframerTest {
    private static final int BYTES_MAX = 1 << 20;

    /** The length of each message, or the text of the error. */
    private static List<String> read(byte[] body) {
        List<String> found = new ArrayList<>();
        Deframer.Sink sink = new Deframer.Sink() {
            @Override
            public void onMessage(byte[] message) {
                found.add("" + message.length);
            }

            @Override
            public void onMalformed(GrpcError error) {
                found.add(error.text());
            }
        };
        new Deframer(sink, BYTES_MAX, "gzip").feed(Unpooled.wrappedBuffer(body));
        return found;
    }

    /** One message of several gzip members, each holding the given number of zeros. */
    private static byte[] compressed(int members, int zeros) throws IOException {
        ByteArrayOutputStream member = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(member)) {
            gzip.write(new byte[zeros]);
        }
        ByteBuffer frame =
                ByteBuffer.allocate(5 + members * member.size()).put((byte) 1).putInt(members * member.size());
        while (frame.hasRemaining()) {
            frame.put(member.toByteArray());
        }
        return frame.array();
    }

    @Test
    void theLimitAppliesToTheDecompressedSize() throws IOException {
        String tooLarge = GrpcErrors.decompressedTooLarge(BYTES_MAX).text();
        assertThat(read(compressed(1, BYTES_MAX))).containsExactly("" + BYTES_MAX);
        assertThat(read(compressed(1, BYTES_MAX + 1))).containsExactly(tooLarge);

        byte[] gigabyte = compressed(900, BYTES_MAX);
        var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(read(gigabyte)).containsExactly(tooLarge);
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8L * BYTES_MAX);
    }

    @Test
    void emptyMembersDoNotExhaustTheStack() throws IOException {
        assertThat(read(compressed(3, 0))).containsExactly("0");
        assertThat(read(compressed(50_000, 0))).hasSize(1);
    }

    @Test
    void damagedInput() throws IOException {
        Damage.check(List.of(compressed(2, 100), new byte[] {0, 0, 0, 0, 2, 8, 1, 0, 0, 0, 0, 0}), DeframerTest::read);
    }

    @Test
    void aCompressedMessagePassesAtTheLargestLimit() throws IOException {
        List<Integer> lengths = new ArrayList<>();
        Deframer.Sink sink = new Deframer.Sink() {
            @Override
            public void onMessage(byte[] message) {
                lengths.add(message.length);
            }

            @Override
            public void onMalformed(GrpcError error) {
                throw new AssertionError(error.text());
            }
        };

        new Deframer(sink, Integer.MAX_VALUE, "gzip").feed(Unpooled.wrappedBuffer(compressed(1, 100)));

        assertThat(lengths).containsExactly(100);
    }

    @Test
    void theBufferStillGrowsBeyondOneGibibyte() {
        assertThat(Deframer.capacity(1 << 29, Integer.MAX_VALUE)).isEqualTo(1 << 30);
        assertThat(Deframer.capacity(1 << 30, Integer.MAX_VALUE)).isEqualTo(Integer.MAX_VALUE);
    }
}
