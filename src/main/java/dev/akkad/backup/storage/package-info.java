/**
 * Where a backup's objects are kept: a directory, or S3-compatible storage.
 *
 * <p>Start with {@link dev.akkad.backup.storage.Storage}. Nothing here knows what the objects hold.
 */
@NullMarked
package dev.akkad.backup.storage;

import org.jspecify.annotations.NullMarked;
