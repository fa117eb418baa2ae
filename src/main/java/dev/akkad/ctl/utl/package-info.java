/**
 * The commands of {@code akkadutl}, which work on snapshot files and on the data directories of stopped members.
 *
 * <p>Start with {@link dev.akkad.ctl.utl.UtlTree}, which lists them. {@code akkad snapshot} shares {@link
 * dev.akkad.ctl.utl.StatusCommand} and {@link dev.akkad.ctl.utl.RestoreCommand}. A command that opens a data directory
 * waits for its lock for up to {@code --timeout}.
 */
@NullMarked
package dev.akkad.ctl.utl;

import org.jspecify.annotations.NullMarked;
