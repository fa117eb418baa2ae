/**
 * The files of a data directory, and who may use them. Start with {@link dev.akkad.store.directory.DataDirLayout},
 * which lists the paths.
 *
 * <p>The {@code IdentityFile} says which of the other files count, so replacing it is the commit point of a change.
 */
@NullMarked
package dev.akkad.store.directory;

import org.jspecify.annotations.NullMarked;
