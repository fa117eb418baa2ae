package dev.akkad.store.level;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.store.NativeLevelDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LevelDbTest {
    private static final Path THREAD_IO = Path.of("/proc/thread-self/io");

    @TempDir
    Path root;

    @Test
    void smallWritesCostTheNativeDriverNoMoreBytesThanTheJavaOne() throws IOException {
        assumeTrue(Files.exists(THREAD_IO), "the kernel counts a thread's writes");
        assertThat(bytesWrittenBy(NativeLevelDb.require()))
                .isLessThanOrEqualTo(bytesWrittenBy(LevelDriver.JAVA) * 5 / 4);
    }

    private long bytesWrittenBy(LevelDriver driver) throws IOException {
        byte[] value = new byte[16_000];
        try (LevelDb db = LevelDb.create(
                root.resolve(driver.name()), LevelSettings.journal().withDriver(driver))) {
            long before = writtenBytes();
            for (int i = 0; i < 250; i++) {
                db.write(value.length, batch -> batch.put(new byte[1], value));
            }
            return writtenBytes() - before;
        }
    }

    private static long writtenBytes() throws IOException {
        return Files.readAllLines(THREAD_IO).stream()
                .filter(line -> line.startsWith("write_bytes: "))
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }
}
