/**
 * The commands that show how a cluster is doing: {@code status}, {@code top}, {@code audit} and {@code check}. Start
 * with {@link dev.akkad.tools.cli.command.monitor.StatusCommand}.
 */
@NullMarked
package dev.akkad.tools.cli.command.monitor;

import org.jspecify.annotations.NullMarked;
