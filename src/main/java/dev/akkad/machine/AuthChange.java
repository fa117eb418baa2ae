package dev.akkad.machine;

/** An effect of an entry on tokens or on the permissions of open watches. */
public sealed interface AuthChange {
    /** A simple token is now valid for {@code user}. */
    record TokenIssued(String token, String user) implements AuthChange {
        @Override
        public String toString() {
            return "TokenIssued for " + user;
        }
    }

    /** All tokens of {@code user} are invalid. */
    record TokensRevoked(String user) implements AuthChange {}

    /** All simple tokens are invalid. */
    record AllTokensRevoked() implements AuthChange {}

    /** Some user may have lost permissions. */
    record RightsChanged() implements AuthChange {}
}
