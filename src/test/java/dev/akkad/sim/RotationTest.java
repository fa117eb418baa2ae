package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RotationTest {
    @Test
    void theSeedChangesWithTheSourcesAndNotWithTheManual(@TempDir Path checkout) throws IOException {
        Path source = Files.createDirectories(checkout.resolve("src/main/java")).resolve("One.java");
        Files.writeString(source, "class One {}");
        long seed = Rotation.seed(checkout);

        Files.writeString(checkout.resolve("README.md"), "A sentence.");
        assertThat(Rotation.seed(checkout)).isEqualTo(seed);

        Files.writeString(source, "final class One {}");
        assertThat(Rotation.seed(checkout)).isNotEqualTo(seed);
    }
}
