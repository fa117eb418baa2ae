package dev.akkad.machine.request;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ProtocolTest {
    @Test
    void recordedProtocolsKeepTheirNamesInLogLines() {
        assertThat(Protocol.FIRST.displayName()).isEqualTo("FIRST");
        assertThat(Protocol.SECOND.displayName()).isEqualTo("SECOND");
        assertThat(Protocol.STANDBY.displayName()).isEqualTo("SIXTH");
        assertThat(Protocol.ABORTING_MODE.displayName()).isEqualTo("NINTH");
    }
}
