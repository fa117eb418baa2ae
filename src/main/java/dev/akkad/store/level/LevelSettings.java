package dev.akkad.store.level;

import static dev.akkad.base.Checks.require;

/**
 * How the journal's LevelDBs are written.
 *
 * @param segmentBytes size at which a segment ends; the driver holds it in memory until then
 * @param sync whether writes really call fsync; false = {@code --unsafe-no-fsync}
 */
public record LevelSettings(LevelDriver driver, int segmentBytes, boolean sync) {
    private static final int MIB = 1024 * 1024;

    public LevelSettings {
        require(
                segmentBytes >= 4096 && segmentBytes <= 256 * MIB,
                "segmentBytes: %d (expected: 4 KiB to 256 MiB)",
                segmentBytes);
    }

    public static LevelSettings journal() {
        return new LevelSettings(LevelDriver.configured(), 32 * MIB, true);
    }

    public LevelSettings withDriver(LevelDriver other) {
        return new LevelSettings(other, segmentBytes, sync);
    }

    public LevelSettings withoutSync() {
        return new LevelSettings(driver, segmentBytes, false);
    }
}
