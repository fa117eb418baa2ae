package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MachineLoadTest {
    @TempDir
    private Path directory;

    /** The columns are user, nice, system, idle, iowait, irq, softirq, steal, guest and guest_nice. */
    @ParameterizedTest
    @CsvSource({
        "1100 0 100 9100 0 0 0 0 0 0, 0.5",
        "1000 0 100 9000 100 0 0 0 0 0, 0",
        "1000 0 100 9000 0 0 0 100 0 0, 1",
        "1025 0 100 9075 0 0 0 0 25 0, 0.25",
        "1000 0 100 9000 0 0 0 0 0 0, -1"
    })
    void onlyTheTimeSinceTheLastSampleCounts(String later, double expected) throws IOException {
        Path stat = Files.writeString(directory.resolve("stat"), "cpu  1000 0 100 9000 0 0 0 0 0 0\ncpu0 1 2 3\n");
        MachineLoad load = new MachineLoad(stat);
        load.sample();

        Files.writeString(stat, "cpu  " + later + "\ncpu0 1 2 3\n");

        assertThat(load.sample()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "cpu 1 2 3 4", "cpu a b c d e f g h"})
    void anotherFormatIsUnknown(String text) throws IOException {
        Path stat = Files.writeString(directory.resolve("stat"), text);

        assertThat(new MachineLoad(stat).sample()).isEqualTo(MachineLoad.UNKNOWN);
    }

    @Test
    void aMissingFileIsUnknown() {
        assertThat(new MachineLoad(directory.resolve("none")).sample()).isEqualTo(MachineLoad.UNKNOWN);
    }

    @Test
    void theKernelsFileIsUnderstood() {
        assertThat(new MachineLoad(Path.of("/proc/stat")).sample()).isBetween(0.0, 1.0);
    }
}
