package dev.akkad.member.runtime.system;

import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** Cryptographically secure randomness, for tokens and salts. */
public final class Secrets {
    private Secrets() {}

    public static RandomGenerator random() {
        return new SecureRandom();
    }
}
