package dev.akkad.store.level;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class NativeLibraryTest {
    /** The library is built for this platform only. */
    @Test
    @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
    void loadingLeavesNoSystemPropertyBehind() {
        assertThat(NativeLibrary.isLoaded()).isTrue();

        assertThat(System.getProperty("library.leveldbjni.path")).isNull();
    }
}
