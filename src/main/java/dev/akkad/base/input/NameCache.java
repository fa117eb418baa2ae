package dev.akkad.base.input;

import java.security.Security;

/** The JDK's cache of host names. */
public final class NameCache {
    private NameCache() {}

    /** A restarted pod has a new address behind its name, and the JDK would keep the old one for 30 s. */
    public static void shorten() {
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
