package dev.akkad.store.level;

import static dev.akkad.base.Checks.require;

/**
 * How a LevelDB directory is opened.
 *
 * <p>Files are the same for both drivers. Nothing is compressed: the Java driver would need another library for it.
 *
 * @param writeBufferBytes size of the memtable; twice this much memory may be held, and replayed at start
 * @param cacheBytes size of the native driver's block cache
 * @param openFilesMax table files kept open
 * @param sync whether synced writes really call fsync; false = {@code --unsafe-no-fsync}
 */
public record LevelSettings(LevelDriver driver, int writeBufferBytes, long cacheBytes, int openFilesMax, boolean sync) {
    private static final int MIB = 1024 * 1024;

    public LevelSettings {
        require(writeBufferBytes >= 4096, "writeBufferBytes: %d (expected: at least 4096)", writeBufferBytes);
        require(cacheBytes >= 0, "cacheBytes: %d (expected: not negative)", cacheBytes);
        require(openFilesMax >= 16, "openFilesMax: %d (expected: at least 16)", openFilesMax);
    }

    /** For a log that is written once, read at start, and dropped from the front. */
    public static LevelSettings journal() {
        return new LevelSettings(LevelDriver.configured(), 32 * MIB, MIB, 128, true);
    }

    /** For the store: large values, read at random. */
    public static LevelSettings store() {
        return new LevelSettings(LevelDriver.configured(), 4 * MIB, 32L * MIB, 512, true);
    }

    public LevelSettings withDriver(LevelDriver other) {
        return new LevelSettings(other, writeBufferBytes, cacheBytes, openFilesMax, sync);
    }

    public LevelSettings withWriteBufferBytes(int bytes) {
        return new LevelSettings(driver, bytes, cacheBytes, openFilesMax, sync);
    }

    public LevelSettings withoutSync() {
        return new LevelSettings(driver, writeBufferBytes, cacheBytes, openFilesMax, false);
    }
}
