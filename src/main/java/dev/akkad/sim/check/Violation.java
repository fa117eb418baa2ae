package dev.akkad.sim.check;

import org.jspecify.annotations.Nullable;

/**
 * What a check has found, and where a picture of the run should open.
 *
 * @param op the operation that got a wrong answer, if there is one
 * @param revision the one that it concerns; 0 if none
 */
public record Violation(String text, @Nullable Op op, long revision) {
    static Violation of(Op op, String text) {
        return new Violation(text, op, 0);
    }

    static Violation at(long revision, String text) {
        return new Violation(text, null, revision);
    }
}
