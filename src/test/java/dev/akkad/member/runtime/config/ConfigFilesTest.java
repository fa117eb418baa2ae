package dev.akkad.member.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ConfigFilesTest {
    @Test
    void theDefaultsAreThoseThatAkkaWouldLoad() {
        assertThat(ConfigFiles.DEFAULTS.load())
                .isEqualTo(ConfigFactory.defaultReferenceUnresolved().resolve(ConfigResolveOptions.noSystem()));
    }

    @Test
    void theLocalDefaultsLackRemotingAndTheOthersKeepTheirValues() {
        Config local = ConfigFiles.LOCAL_DEFAULTS.load();

        assertThat(local.hasPath("akka.remote.artery")).isFalse();
        assertThat(local.hasPath("akka.persistence.typed")).isTrue();
        assertThat(ConfigFiles.DEFAULTS.load().entrySet())
                .containsAll(local.withoutPath("akka.library-extensions").entrySet());
    }

    @ParameterizedTest
    @EnumSource
    void encodingKeepsEveryValue(ConfigFiles files) throws IOException {
        Config config =
                files.load().withFallback(ConfigFactory.parseString("\"a.b\" = [null, 0.5, 5000000000, {}, [], é]"));

        assertThat(BinaryConfig.decode(BinaryConfig.encode(config))).isEqualTo(config);
    }
}
