package dev.akkad.member.client.auth;

import org.jspecify.annotations.Nullable;

/** What a caller presented, not yet resolved to a user: a token, or the common name of a verified certificate. */
public final class Credentials {
    /** An anonymous caller. */
    public static final Credentials NOBODY = new Credentials(null, "");

    /** The member itself. No client input can produce it. */
    public static final Credentials SELF = new Credentials(null, "");

    /** A verified certificate without a common name. */
    public static final Credentials NAMELESS = new Credentials(null, "");

    private static final String BEARER = "Bearer ";

    private final @Nullable String token;
    private final String commonName;

    private Credentials(@Nullable String token, String commonName) {
        this.token = token;
        this.commonName = commonName;
    }

    /**
     * @param token as sent, with or without {@code Bearer }; null = none. Takes precedence over the certificate
     * @param commonName of the client's verified certificate; empty = none
     */
    public static Credentials of(@Nullable String token, String commonName) {
        if (token == null) {
            return commonName.isEmpty() ? NOBODY : new Credentials(null, commonName);
        }
        return new Credentials(token.startsWith(BEARER) ? token.substring(BEARER.length()) : token, "");
    }

    public @Nullable String token() {
        return token;
    }

    public String commonName() {
        return commonName;
    }

    /** Omits the token, which must not reach a log. */
    @Override
    public String toString() {
        return token != null ? "(token)" : commonName;
    }
}
