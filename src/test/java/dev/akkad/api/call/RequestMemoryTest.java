package dev.akkad.api.call;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RequestMemoryTest {
    private static final int MIB = 1 << 20;

    private final RequestMemory memory = new RequestMemory(10 * MIB);
    private final RequestMemory.Loan first = memory.loan();
    private final RequestMemory.Loan second = memory.loan();

    @Test
    void theRequestThatIsRefusedMakesRoomForTheOther() {
        assertThat(first.growTo(5 * MIB)).isTrue();
        assertThat(second.growTo(5 * MIB)).isTrue();

        assertThat(first.growTo(6 * MIB)).isFalse();
        first.giveBack();

        assertThat(second.growTo(7 * MIB)).isTrue();
        assertThat(first.growTo(3 * MIB)).isTrue();
        assertThat(first.growTo(3 * MIB + 1)).isFalse();
    }

    @Test
    void aRequestThatIsAloneOrOfTheDefaultSizeAlwaysFits() {
        assertThat(first.growTo(11 * MIB)).isTrue();
        assertThat(second.growTo(ApiSettings.Limits.DEFAULT.messageBytesMax())).isTrue();
        assertThat(second.growTo(3 * MIB)).isFalse();

        first.giveBack();
        assertThat(second.growTo(11 * MIB)).isTrue();
    }
}
