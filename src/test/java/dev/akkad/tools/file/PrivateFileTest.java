package dev.akkad.tools.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class PrivateFileTest {
    private static final int BLOCK = PrivateFile.BLOCK_BYTES;

    static List<List<Integer>> writes() {
        return List.of(
                List.of(BLOCK, BLOCK, 4096, 0, 32),
                List.of(1 << 16, BLOCK, 1 << 16, BLOCK),
                List.of(1, BLOCK, BLOCK - 1, BLOCK, BLOCK + 1));
    }

    @Test
    void aDirectWriteThatFailsLeavesItsBytesToTheCaller(@TempDir Path directory) throws IOException {
        DirectChannel direct = new DirectChannel(Files.createFile(directory.resolve("file")));
        direct.close();
        ByteBuffer block = ByteBuffer.allocate(BLOCK);

        assertThat(direct.write(block, 0)).isZero();
        assertThat(block.remaining()).isEqualTo(BLOCK);
    }

    @ParameterizedTest
    @MethodSource("writes")
    void directAndCachedWritesMakeOneFile(List<Integer> lengths, @TempDir Path directory) throws IOException {
        byte[] content = new byte[lengths.stream().mapToInt(length -> length).sum()];
        new SplittableRandom(1).nextBytes(content);
        Path path = directory.resolve("file");

        try (PrivateFile file = new PrivateFile(path)) {
            int at = 0;
            for (int length : lengths) {
                file.write(ByteBuffer.wrap(content, at, length));
                at += length;
            }
            file.publish();
        }

        assertThat(Arrays.mismatch(Files.readAllBytes(path), content))
                .as("first wrong byte")
                .isEqualTo(-1);
    }
}
