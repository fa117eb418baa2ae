/**
 * LevelDB, with the guards that make its two drivers safe.
 *
 * <p>Start with {@link dev.akkad.store.level.LevelDb}. It uses leveldbjni where the native library loads, and the Java
 * port elsewhere: on arm64, on Alpine, and for paths that the native driver garbles. Both use the same files. Neither
 * is safe on its own:
 *
 * <ul>
 *   <li>They skip damaged records, and reject files that a power cut left torn or untrimmed. Before each open,
 *       {@link dev.akkad.store.level.LevelFiles} verifies and trims all files and writes a fresh manifest.
 *   <li>They crash or hang on a full disk. {@link dev.akkad.store.level.SpaceGuard} checks before every write, and
 *       {@code NativeWork} suspends background compactions.
 *   <li>They hide background failures. The member calls {@code requireHealthy} every second, and exits with 74.
 *   <li>The native driver crashes if closed during a read. {@link dev.akkad.store.level.StoreHandle} counts references.
 *   <li>The Java driver loses synced writes and verifies no blocks. Three classes in {@code org.iq80.leveldb.impl}
 *       replace its own.
 * </ul>
 *
 * <p>The file system must make a new file's name durable when the file is synced, as ext4 and XFS do. {@code
 * PowerCutIT} traces each driver's system calls and opens what a power cut at every sync would have left.
 */
@NullMarked
package dev.akkad.store.level;

import org.jspecify.annotations.NullMarked;
