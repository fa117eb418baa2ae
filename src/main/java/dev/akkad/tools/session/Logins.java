package dev.akkad.tools.session;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.Typed;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.client.Login;
import dev.akkad.tools.client.Secret;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** Reads credentials from the flags, their files and the terminal. */
final class Logins {
    private Logins() {}

    static Login global(Values values, Passwords passwords) throws Failure {
        Secret token = secret(values, "auth-jwt-token");
        if (token.current().isEmpty()) {
            Login given = user(values, "", passwords, "Password: ");
            return given.user().isEmpty() ? keptRootLogin().orElse(given) : given;
        }
        if (!values.text("user").isEmpty()) {
            throw Failure.arguments("--user and --auth-jwt-token cannot be set at the same time, choose one");
        }
        return Login.ofToken(token);
    }

    /** In the chart's pods. A rollback takes their login away, and leaves authentication on. */
    private static Optional<Login> keptRootLogin() throws Failure {
        String file = Typed.environment().getOrDefault("AKKAD_ROOT_PASSWORD_FILE", "");
        if (file.isEmpty() || !Files.exists(TypedPaths.of(file))) {
            return Optional.empty();
        }
        try {
            return Optional.of(Login.of("root", Secret.inFile(TypedPaths.of(file))));
        } catch (IOException e) {
            throw new Failure(Failure.BAD_CONNECTION, "AKKAD_ROOT_PASSWORD_FILE: " + FileText.of(e));
        }
    }

    static Login destination(Values values, Passwords passwords) throws Failure {
        return user(values, "dest-", passwords, "Destination Password: ");
    }

    private static Login user(Values values, String prefix, Passwords passwords, String prompt) throws Failure {
        String user = values.text(prefix + "user");
        String flag = prefix + "password";
        if (user.isEmpty()
                || values.isGiven(flag)
                || !values.text(flag + "-file").isEmpty()) {
            return Login.of(Passwords.requireText(user), secret(values, flag));
        }
        String[] parts = user.split(":", 2);
        String password = parts.length == 1 ? passwords.ask(prompt) : parts[1];
        return Login.of(Passwords.requireText(parts[0]), Secret.of(Passwords.forLogin(password)));
    }

    /** From the flag, or from the file that {@code --FLAG-file} names. */
    private static Secret secret(Values values, String flag) throws Failure {
        if (values.text(flag + "-file").isEmpty()) {
            return Secret.of(Passwords.forLogin(values.text(flag)));
        }
        if (!values.text(flag).isEmpty()) {
            throw Failure.arguments(
                    "--" + flag + " and --" + flag + "-file cannot be set at the same time, choose one");
        }
        try {
            return Secret.inFile(values.path(flag + "-file"));
        } catch (IOException e) {
            throw new Failure(Failure.BAD_CONNECTION, "--" + flag + "-file: " + FileText.of(e));
        }
    }
}
