/** Writes the files that hold secrets or snapshots. Start with {@link dev.akkad.toolkit.file.PrivateFile}. */
@NullMarked
package dev.akkad.toolkit.file;

import org.jspecify.annotations.NullMarked;
