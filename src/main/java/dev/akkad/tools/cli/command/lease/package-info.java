/**
 * The commands {@code lease}, {@code lock} and {@code elect}. Start with
 * {@link dev.akkad.tools.cli.command.lease.LockCommands}. {@code Contender} and {@code HeldLease} decide when
 * {@code lock} may run its command.
 */
@NullMarked
package dev.akkad.tools.cli.command.lease;

import org.jspecify.annotations.NullMarked;
