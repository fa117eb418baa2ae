package dev.akkad.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemediesTest {
    @ParameterizedTest
    @CsvSource({
        "open data: permission denied,                    chown -R akkad",
        "data/journal/000003.log (Permission denied),     chown -R akkad",
        "listen tcp 127.0.0.1:80: bind: permission denied, above 1023",
        "data/member/lock: Read-only file system,         ReadWritePaths",
        "data: No space left on device,                   df -i",
        "no space left for data/member: 0 bytes usable,   delete nothing",
        "IO error: data/000007.sst: Too many open files,  ulimit"
    })
    void eachRefusalOfTheSystemHasItsRemedy(String reason, String remedy) {
        assertThat(Remedies.of(reason, "akkad").orElseThrow()).contains(remedy);
    }

    @Test
    void otherReasonsSpeakForThemselves() {
        assertThat(Remedies.of("member 1 has already been bootstrapped", "akkad"))
                .isEmpty();
    }
}
