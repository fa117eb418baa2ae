package dev.akkad.ctl.command;

import java.io.InputStream;
import java.io.PrintStream;

/**
 * The standard streams of a command.
 *
 * @param isTerminal whether {@code out} is a terminal
 */
public record Io(InputStream in, PrintStream out, PrintStream err, boolean isTerminal) {}
