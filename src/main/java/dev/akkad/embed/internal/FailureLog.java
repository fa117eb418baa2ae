package dev.akkad.embed.internal;

import java.util.List;

/** Prints the end of a cluster's log for a test that has failed. */
public final class FailureLog {
    private static final int LINES = 50;

    private FailureLog() {}

    public static void print(String test, List<String> log) {
        List<String> last = log.subList(Math.max(0, log.size() - LINES), log.size());
        System.err.println("akkad's log before " + test + " failed:\n  " + String.join("\n  ", last));
    }
}
