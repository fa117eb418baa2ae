package dev.akkad.ctl.command;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Ticker;
import dev.akkad.input.Typed;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;

/** Reads passwords: without echo from a terminal, otherwise as lines of standard input. */
final class Passwords {
    private final Io io;

    Passwords(Io io) {
        this.io = io;
    }

    String ask(String prompt) throws Failure {
        Ticker.stop();
        Console console = io.in() == System.in ? System.console() : null;
        if (console != null) {
            char[] password = console.readPassword("%s", prompt);
            return password == null ? "" : new String(password);
        }
        io.err().print(prompt);
        io.err().flush();
        return line(io.in());
    }

    /** Asks twice and fails unless both entries match. */
    String askTwice(String user) throws Failure {
        String password = ask("Password of " + user + ": ");
        if (password.isEmpty()) {
            throw Failure.arguments("empty password");
        }
        if (!password.equals(ask("Type password of " + user + " again for confirmation: "))) {
            throw Failure.arguments("given passwords are different.");
        }
        return password;
    }

    /** Reads a password from the next line. */
    static String line(InputStream in) throws Failure {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
                line.write(b);
            }
        } catch (IOException e) {
            throw new Failure(Failure.IO, String.valueOf(e.getMessage()));
        }
        String password = Typed.text(line.toByteArray());
        requireText(password);
        return password;
    }

    /** Names and passwords are protobuf strings: all bytes that are not UTF-8 would be sent as the same character. */
    static void requireText(String text) throws Failure {
        if (!Typed.isText(text)) {
            throw Failure.arguments("names and passwords must be valid UTF-8");
        }
    }
}
