package dev.akkad.tools.client;

import java.util.List;
import java.util.stream.Stream;

/**
 * How a client logs in.
 *
 * @param user empty for no login
 * @param passwords tried in this order; at least one
 * @param token sent with each call instead of logging in; may be empty
 */
public record Login(String user, List<Secret> passwords, Secret token) {
    public static final Login NONE = ofToken(Secret.NONE);

    public Login {
        passwords = List.copyOf(passwords);
    }

    public static Login of(String user, Secret password) {
        return new Login(user, List.of(password), Secret.NONE);
    }

    public static Login ofToken(Secret token) {
        return new Login("", List.of(Secret.NONE), token);
    }

    /** Falls back on the other's passwords, if they are the same user's. */
    public Login or(Login other) {
        return user.equals(other.user)
                ? new Login(
                        user,
                        Stream.concat(passwords.stream(), other.passwords.stream())
                                .toList(),
                        token)
                : this;
    }

    public String password() {
        return passwords.get(0).current();
    }

    List<String> passwordsToTry() {
        return passwords.stream()
                .flatMap(secret -> secret.recent().stream())
                .distinct()
                .toList();
    }
}
