package dev.akkad.store.level;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;

final class NativeLibraryTest {
    @Test
    void loadingLeavesNoSystemPropertyBehind() {
        assumeTrue(NativeLibrary.isLoaded());

        assertThat(System.getProperty("library.leveldbjni.path")).isNull();
    }
}
