package dev.akkad.store.level;

import static dev.akkad.base.Checks.require;

/**
 * How the journal's LevelDBs are written.
 *
 * @param generationBytes size at which a generation ends; the driver holds it in memory until then
 * @param sync whether writes really call fsync; false = {@code --unsafe-no-fsync}
 */
public record LevelSettings(LevelDriver driver, int generationBytes, boolean sync) {
    private static final int MIB = 1024 * 1024;

    public LevelSettings {
        require(
                generationBytes >= 4096 && generationBytes <= 256 * MIB,
                "generationBytes: %d (expected: 4 KiB to 256 MiB)",
                generationBytes);
    }

    public static LevelSettings journal() {
        return new LevelSettings(LevelDriver.configured(), 32 * MIB, true);
    }

    public LevelSettings withDriver(LevelDriver other) {
        return new LevelSettings(other, generationBytes, sync);
    }

    public LevelSettings withoutSync() {
        return new LevelSettings(driver, generationBytes, false);
    }
}
