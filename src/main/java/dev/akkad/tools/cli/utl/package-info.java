/**
 * The commands of {@code akkadutl}, which work on snapshot files and on the data directories of stopped members.
 *
 * <p>Start with {@link dev.akkad.tools.cli.utl.UtlTree}, which lists them. {@code akkad snapshot} shares {@link
 * dev.akkad.tools.cli.utl.StatusCommand} and {@link dev.akkad.tools.cli.utl.RestoreCommand}. A command that opens a
 * data directory waits for its lock for up to {@code --timeout}.
 */
@NullMarked
package dev.akkad.tools.cli.utl;

import org.jspecify.annotations.NullMarked;
