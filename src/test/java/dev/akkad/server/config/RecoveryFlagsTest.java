package dev.akkad.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecoveryFlagsTest {
    private static String advice(String... flags) {
        return ServerSettings.of(List.of(flags), Map.of()).recovery().advice("yes-1");
    }

    @Test
    void memberWithFlagsIsToldAFlag() {
        assertThat(advice("--name=a")).endsWith("--confirm-recovery=yes-1");
    }

    @Test
    void memberThatIgnoresFlagsIsToldALineOfItsFile(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("akkad.yml"), "name: a\n");

        assertThat(advice("--config-file=" + file)).endsWith("settings file: confirm-recovery: yes-1");
    }
}
