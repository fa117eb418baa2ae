package dev.akkad;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Locale;
import org.junit.jupiter.api.Tag;

/**
 * The tiers of {@code bin/check}: the default one, and three that consist of {@linkplain Group groups}. A test that
 * runs in the default tier and in a group may ask {@link #current} for its size.
 */
public enum Tier {
    /** {@code bin/check}: a few minutes on two cores. */
    CHECK,
    /** {@code bin/check --long faults}: members under faults. */
    FAULTS,
    /** {@code bin/check --long packaging}: packages, upgrades, the manual's walks, the browser. */
    PACKAGING,
    /** {@code bin/check --long judges}: other clients, and the tests themselves against etcd. */
    JUDGES,
    /** Tests selected by name: each test once, at its full size. */
    ANY;

    public static Tier current() {
        return valueOf(System.getProperty("akkad.running.tier", "any").toUpperCase(Locale.ROOT));
    }

    /** The first size in {@link #CHECK}, the second in every other tier. */
    public static int size(int inCheck, int full) {
        return current() == CHECK ? inCheck : full;
    }

    /** Keeps a test in {@link #CHECK} although it is in a {@link Group} too. */
    @Tag("check")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Check {}
}
