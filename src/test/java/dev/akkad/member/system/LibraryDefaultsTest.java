package dev.akkad.member.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import org.junit.jupiter.api.Test;

class LibraryDefaultsTest {
    @Test
    void unusedSerializersGoWithTheirBindings() {
        Config config = LibraryDefaults.load(getClass().getClassLoader());

        var serializers = config.getObject("akka.actor.serializers").keySet();
        assertThat(serializers)
                .contains("akka-cluster", "akka-data-replication")
                .doesNotContain("akka-pubsub");
        assertThat(config.getObject("akka.actor.serialization-bindings")
                        .unwrapped()
                        .values())
                .allMatch(name -> serializers.contains(String.valueOf(name)));
    }
}
