package dev.akkad.tools.session;

import dev.akkad.base.input.Typed;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Ticker;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Reads passwords: without echo from a terminal, otherwise as lines of standard input. */
public final class Passwords {
    private final Io io;

    public Passwords(Io io) {
        this.io = io;
    }

    @SuppressWarnings("ReferenceEquality")
    String ask(String prompt) throws Failure {
        Ticker.stop();
        Console console = io.in() == System.in ? System.console() : null;
        if (console != null) {
            char[] password = console.readPassword("%s", prompt);
            return password == null ? "" : new String(password);
        }
        io.err().print(prompt);
        io.err().flush();
        return readLine(io.in());
    }

    /** Asks twice and fails unless both entries match. */
    public String askTwice(String user) throws Failure {
        String password = ask("Password of " + user + ": ");
        if (password.isEmpty()) {
            throw Failure.arguments("empty password");
        }
        if (!password.equals(ask("Type password of " + user + " again for confirmation: "))) {
            throw Failure.arguments("given passwords are different.");
        }
        return requireText(password);
    }

    /** Reads a new password from the next line. */
    public String line() throws Failure {
        io.askFor("the password; it will be visible");
        return requireText(readLine(io.in()));
    }

    private static String readLine(InputStream in) throws Failure {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try {
            for (int b = in.read(); b >= 0 && b != '\n'; b = in.read()) {
                line.write(b);
            }
        } catch (IOException e) {
            throw new Failure(Failure.IO, String.valueOf(e.getMessage()));
        }
        return Typed.text(line.toByteArray());
    }

    /** Names and passwords are protobuf strings: all bytes that are not UTF-8 would be sent as the same character. */
    static String requireText(String text) throws Failure {
        if (!Typed.isText(text)) {
            throw Failure.arguments("names and passwords must be valid UTF-8");
        }
        return text;
    }

    /** Release 0.1.0 stored a password that is not UTF-8 with replacement characters; its user can still log in. */
    static String forLogin(String password) {
        return new String(Typed.bytes(password), StandardCharsets.UTF_8);
    }
}
