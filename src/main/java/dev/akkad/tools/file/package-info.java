/** Writes the files that hold secrets or snapshots. Start with {@link dev.akkad.tools.file.PrivateFile}. */
@NullMarked
package dev.akkad.tools.file;

import org.jspecify.annotations.NullMarked;
