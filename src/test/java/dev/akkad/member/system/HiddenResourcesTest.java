package dev.akkad.member.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.util.Collections;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

class HiddenResourcesTest {
    private final ClassLoader all = HiddenResourcesTest.class.getClassLoader();
    private final ClassLoader local = HiddenResources.FOR_LOCAL;

    @Test
    void theDefaultsOfRemotingAreHiddenAndTheOthersKeepTheirValues() {
        Config defaults = ConfigFactory.defaultReference(local);

        assertThat(defaults.hasPath("akka.remote.artery")).isFalse();
        assertThat(defaults.hasPath("akka.persistence.typed")).isTrue();
        assertThat(ConfigFactory.defaultReference(all).entrySet())
                .containsAll(defaults.withoutPath("akka.library-extensions").entrySet());
    }

    @Test
    void manifestsAreHidden() throws IOException {
        assertThat(Collections.list(local.getResources(JarFile.MANIFEST_NAME))).isEmpty();
        assertThat(Collections.list(HiddenResources.FOR_REMOTING.getResources(JarFile.MANIFEST_NAME)))
                .isEmpty();
    }

    @Test
    void remotingSeesAllDefaults() {
        assertThat(ConfigFactory.defaultReference(HiddenResources.FOR_REMOTING))
                .isEqualTo(ConfigFactory.defaultReference(all));
    }
}
