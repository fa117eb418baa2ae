/**
 * The commands that change a cluster's members or maintain their stores. Start with
 * {@link dev.akkad.cli.command.cluster.MemberCommands}. {@code Replacer} takes the steps of {@code member replace},
 * which can be resumed after an interruption.
 */
@NullMarked
package dev.akkad.cli.command.cluster;

import org.jspecify.annotations.NullMarked;
