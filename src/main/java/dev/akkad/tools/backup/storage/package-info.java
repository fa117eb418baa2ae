/**
 * Where the objects of a backup or of a pair's witness are kept: a directory, or S3-compatible storage.
 *
 * <p>Start with {@link dev.akkad.tools.backup.storage.Storage} or {@link dev.akkad.tools.backup.storage.WitnessFile}.
 * Nothing here knows what the objects hold.
 */
@NullMarked
package dev.akkad.tools.backup.storage;

import org.jspecify.annotations.NullMarked;
