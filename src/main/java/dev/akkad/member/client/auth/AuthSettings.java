package dev.akkad.member.client.auth;

import static dev.akkad.base.Checks.require;

import java.util.Optional;

/**
 * Settings for passwords and tokens.
 *
 * @param bcryptCost cost of hashing a password, 4..31; each step doubles the time
 * @param tokenTtlSeconds how long a simple token stays valid after its last use
 * @param jwt if present, JSON web tokens are used instead of simple ones
 * @param hasTokens if not, every password and token is refused
 * @param isInitial whether the founders turn authentication on before they serve
 */
public record AuthSettings(
        int bcryptCost, long tokenTtlSeconds, Optional<Jwt> jwt, boolean hasTokens, boolean isInitial) {
    public static final AuthSettings DEFAULT = new AuthSettings(10, 300, Optional.empty());

    public AuthSettings {
        require(bcryptCost >= 4 && bcryptCost <= 31, "bcryptCost: %d (expected: 4..31)", bcryptCost);
        require(tokenTtlSeconds > 0, "tokenTtlSeconds: %d (expected: > 0)", tokenTtlSeconds);
    }

    public AuthSettings(int bcryptCost, long tokenTtlSeconds, Optional<Jwt> jwt) {
        this(bcryptCost, tokenTtlSeconds, jwt, true, false);
    }
}
