package dev.akkad.member.runtime.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenResourcesTest {
    @ParameterizedTest
    @ValueSource(strings = {JarFile.MANIFEST_NAME, "reference.conf"})
    void manifestsAndDefaultsAreHidden(String name) throws IOException {
        assertThat(Collections.list(HiddenResources.LOADER.getResources(name))).isEmpty();
    }

    @Test
    void otherFilesAreVisible() throws IOException {
        assertThat(Collections.list(HiddenResources.LOADER.getResources("akkad-member.conf")))
                .isNotEmpty();
    }
}
