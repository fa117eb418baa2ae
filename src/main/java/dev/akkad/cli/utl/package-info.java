/**
 * The commands of {@code akkadutl}, which work on snapshot files and on the data directories of stopped members.
 *
 * <p>Start with {@link dev.akkad.cli.utl.UtlTree}, which lists them. {@code akkad snapshot} shares {@link
 * dev.akkad.cli.utl.StatusCommand} and {@link dev.akkad.cli.utl.RestoreCommand}. A command that opens a data directory
 * waits for its lock for up to {@code --timeout}.
 */
@NullMarked
package dev.akkad.cli.utl;

import org.jspecify.annotations.NullMarked;
