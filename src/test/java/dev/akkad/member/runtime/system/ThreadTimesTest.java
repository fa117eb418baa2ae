package dev.akkad.member.runtime.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ThreadTimesTest {
    @Test
    void runningAndWaitingAreAddedAndAnythingElseCountsAsZero(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("schedstat");
        assertThat(ThreadTimes.busyNanos(file.toString())).isZero();

        Files.writeString(file, "5000000000 212361 7\n");
        assertThat(ThreadTimes.busyNanos(file.toString())).isEqualTo(5_000_212_361L);

        Files.writeString(file, "no such numbers\n");
        assertThat(ThreadTimes.busyNanos(file.toString())).isZero();
    }
}
