package dev.akkad.sim.engine.worlds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.sim.options.Options;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class WorldOptionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"members=5 crash=7", "faults=0 crash=1", "faults=9", "disk-full=2"})
    void theAnnotationOfAFailureRepeatsItsOptions(String set) {
        for (long seed = 1; seed <= 20; seed++) {
            Options options = WorldOptions.of(seed, WorldOptions.parse(set));
            String printed = WorldOptions.annotation(options).replaceAll("^[^\"]*\"?|\"\\)$", "");

            assertThat(WorldOptions.of(seed, WorldOptions.parse(printed)).describe())
                    .isEqualTo(options.describe());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"members", "members=three", "mebmers=3", "members=0", "clients=2"})
    void whatCannotWorkIsRefusedByName(String set) {
        assertThatThrownBy(() -> WorldOptions.parse(set))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(set.split("=", -1)[0]);
    }
}
