/**
 * The commands of {@code akkadctl}.
 *
 * <p>Start with {@link dev.akkad.tools.cli.command.CommandTree}, which lists them, and {@link
 * dev.akkad.tools.session.Session}, which gives each its arguments, client and printer. The subpackages hold the
 * commands by subject.
 *
 * <ul>
 *   <li>Commands use only etcd's API, so they also work against etcd.
 *   <li>Output, error texts and exit codes are etcdctl's; {@code ParityIT} compares the two.
 * </ul>
 */
@NullMarked
package dev.akkad.tools.cli.command;

import org.jspecify.annotations.NullMarked;
