/**
 * {@code akkad lab}: injects faults into members started with {@code --lab}. Start with
 * {@link dev.akkad.tools.cli.lab.LabCommands}. It uses only their HTTP fault API, never the classes of
 * {@code dev.akkad.server.lab}.
 */
@NullMarked
package dev.akkad.tools.cli.lab;

import org.jspecify.annotations.NullMarked;
