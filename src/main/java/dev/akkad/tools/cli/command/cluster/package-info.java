/**
 * The commands that change a cluster's members or maintain their stores. Start with
 * {@link dev.akkad.tools.cli.command.cluster.MemberCommands}. {@code Replacer} takes the steps of
 * {@code member replace}, which can be resumed after an interruption.
 */
@NullMarked
package dev.akkad.tools.cli.command.cluster;

import org.jspecify.annotations.NullMarked;
