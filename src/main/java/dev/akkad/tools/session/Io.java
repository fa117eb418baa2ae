package dev.akkad.tools.session;

import dev.akkad.tools.parser.Ticker;
import java.io.InputStream;
import java.io.PrintStream;

/**
 * The standard streams of a command.
 *
 * @param isTerminal whether {@code out} is a terminal
 */
public record Io(InputStream in, PrintStream out, PrintStream err, boolean isTerminal) {
    /** Says what the command waits for, if standard input is a terminal. */
    @SuppressWarnings("ReferenceEquality")
    public void askFor(String input) {
        Ticker.stop();
        if (in == System.in && Boolean.getBoolean("akkad.keyboard")) {
            err.println("akkadctl: type " + input);
        }
    }
}
