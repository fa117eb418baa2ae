package dev.akkad.store.level;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.store.NativeLevelDb;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class NativeLibraryTest {
    @Test
    void loadingLeavesNoSystemPropertyBehind() {
        // Where the library is known to load, a failure to do so must not pass for a limit of the platform.
        boolean mustLoad = System.getProperty("os.arch").equals("amd64")
                && Files.exists(Path.of("/lib/x86_64-linux-gnu/libstdc++.so.6"))
                && getClass().getResource("/META-INF/native/linux64/libleveldbjni.so") != null;
        if (!mustLoad) {
            NativeLevelDb.require();
        }
        assertThat(NativeLibrary.isLoaded()).isTrue();
        assertThat(System.getProperty("library.leveldbjni.path")).isNull();
    }
}
