package dev.akkad.server.flags;

import java.util.Locale;

/**
 * One flag of etcd.
 *
 * @param name without dashes, as etcd 3.6 spells it
 * @param fallback default value, in command-line syntax
 * @param support whether the flag has an effect
 * @param experimental whether the spelling with {@code experimental-} in front is accepted too
 * @param gate feature gate that the flag sets; empty = none
 * @param usage one line for the help text
 */
public record Flag(
        String name, FlagKind kind, String fallback, Support support, boolean experimental, String gate, String usage) {
    /** How akkad treats a flag. */
    public enum Support {
        /** Implemented. */
        HONOURED,
        /** Accepted, so that a command line made for etcd works; a warning says that it has no effect. */
        IGNORED,
        /** A flag of etcd 2, accepted without a warning. */
        FORGOTTEN
    }

    static final String EXPERIMENTAL = "experimental-";

    static Flag honoured(String name, FlagKind kind, String fallback, String usage) {
        return new Flag(name, kind, fallback, Support.HONOURED, false, "", usage);
    }

    static Flag ignored(String name, FlagKind kind, String fallback, String usage) {
        return new Flag(name, kind, fallback, Support.IGNORED, false, "", usage);
    }

    static Flag forgotten(String name) {
        return new Flag(name, FlagKind.TEXT, "", Support.FORGOTTEN, false, "", "");
    }

    /** A flag of 3.5 that became the feature gate {@code gate}; it has no other spelling. */
    static Flag gate(String name, String gate, boolean fallback) {
        String usage = "Same as --feature-gates=" + gate + "=….";
        return new Flag(name, FlagKind.BOOL, String.valueOf(fallback), Support.HONOURED, false, gate, usage);
    }

    /** The same flag, accepted with {@code experimental-} in front as well. */
    Flag orExperimental() {
        return new Flag(name, kind, fallback, support, true, gate, usage);
    }

    boolean isBool() {
        return kind == FlagKind.BOOL;
    }

    /** {@code ETCD_LISTEN_CLIENT_URLS} for {@code listen-client-urls}. */
    public static String variable(String spelling) {
        return "ETCD_" + spelling.replace('-', '_').toUpperCase(Locale.ROOT);
    }
}
