package dev.akkad.bench.compare.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberLogTest {
    private static String line(String time, String message) {
        return "{\"level\":\"info\",\"ts\":\"" + time + "\",\"caller\":\"a\",\"msg\":\"" + message + "\"}";
    }

    @Test
    void theLastOpeningCounts() {
        Stream<String> log = Stream.of(
                line("2026-01-02T03:04:05.000001Z", "keyspace open at revision 1 applied 0"),
                line("2026-01-02T03:04:06.500000Z", "keyspace open at revision 9 applied 12"),
                line("2026-01-02T03:04:07.000000Z", "ready to serve client requests"));

        assertThat(MemberLog.storeOpened(log)).contains(Instant.parse("2026-01-02T03:04:06.5Z"));
    }

    @Test
    void timesMayBeLocal() {
        for (String time : new String[] {"2026-01-02T04:04:05.250000+0100", "2026-01-02T04:04:05.250000+01:00"}) {
            assertThat(MemberLog.storeOpened(Stream.of(line(time, "kvstore restored"))))
                    .contains(Instant.parse("2026-01-02T03:04:05.25Z"));
        }
    }

    @Test
    void anotherFormatGivesNoTime() {
        assertThat(MemberLog.storeOpened(Stream.of("03:04:05 INFO kvstore restored")))
                .isEmpty();
    }
}
