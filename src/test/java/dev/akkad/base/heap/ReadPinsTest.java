package dev.akkad.base.heap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ReadPinsTest {
    private static final long HOLD_MILLIS = 100;

    private final ReadPins pins = new ReadPins();

    @Test
    void eachPinDelaysACompactionForItsOwnTimeEvenIfItMoves() {
        ReadPins.Pin early = pins.pin().hold(5);
        pins.pin().hold(20);

        assertThat(pins.removableUpTo(10, 1000, HOLD_MILLIS)).isEqualTo(5);
        early.hold(6);
        assertThat(pins.removableUpTo(30, 1099, HOLD_MILLIS)).isEqualTo(6);
        assertThat(pins.removableUpTo(30, 1100, HOLD_MILLIS)).isEqualTo(20);
        assertThat(pins.removableUpTo(30, 1199, HOLD_MILLIS)).isEqualTo(30);
    }

    @Test
    void aClosedPinCannotBeHeldAgain() {
        ReadPins.Pin pin = pins.pin().hold(5);

        pin.close();
        pin.hold(5);

        assertThat(pins.removableUpTo(10, 0, HOLD_MILLIS)).isEqualTo(10);
    }
}
