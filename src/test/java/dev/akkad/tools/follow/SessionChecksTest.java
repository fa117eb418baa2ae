package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SessionChecksTest {
    @ParameterizedTest
    @CsvSource({
        "3.4.44,true,true", "3.5.27,true,true", "3.5.28,false,true", "3.5.35,false,true", "3.5.36,false,false",
        "3.6.0-rc.1,true,false", "3.6.8,true,false", "3.6.9,false,false", "3.7.0,false,false", "unknown,true,true"
    })
    void whatAnyClientMayDoToAFencedEtcd(String version, boolean disarms, boolean changesUsers) {
        String openings = SessionChecks.openings(version).orElse("");

        assertThat(List.of(openings.contains("disarm"), openings.contains("users")))
                .containsExactly(disarms, changesUsers);
    }
}
