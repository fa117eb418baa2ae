/**
 * The commands of {@code akkadctl}.
 *
 * <p>Start with {@link dev.akkad.ctl.command.Tree}, which lists them, and {@link dev.akkad.ctl.command.Session}, which
 * gives each its arguments, client and printer. {@code Contender} and {@code HeldLease} decide when {@code lock} may
 * run its command.
 *
 * <ul>
 *   <li>Commands use only etcd's API, so they also work against etcd.
 *   <li>Output, error texts and exit codes are etcdctl's; {@code ParityIT} compares the two.
 *   <li>Keys and values keep every byte: convert them with {@code Arguments}, never as UTF-8.
 * </ul>
 */
@NullMarked
package dev.akkad.ctl.command;

import org.jspecify.annotations.NullMarked;
