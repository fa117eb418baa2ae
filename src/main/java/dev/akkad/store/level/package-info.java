/**
 * LevelDB: writing a log through a driver, and reading a database without one.
 *
 * <p>Start with {@link dev.akkad.store.level.LevelDb}. It uses leveldbjni where the native library loads, and the Java
 * port elsewhere: on arm64, on Alpine, and for paths that the native driver garbles. Both write the same files. Neither
 * is safe on its own:
 *
 * <ul>
 *   <li>They skip damaged records, reject files that a power cut left torn or untrimmed, and rewrite what they open. So
 *       they only create databases. {@link dev.akkad.store.level.LogBatches} reads a log, and
 *       {@link dev.akkad.store.level.LevelFiles} a database with tables, as format 1 has them.
 *   <li>The native driver crashes on a full disk. {@link dev.akkad.store.level.SpaceGuard} checks before every write.
 *   <li>The Java driver loses synced writes. Two classes in {@code org.iq80.leveldb.impl} replace its own.
 * </ul>
 */
@NullMarked
package dev.akkad.store.level;

import org.jspecify.annotations.NullMarked;
