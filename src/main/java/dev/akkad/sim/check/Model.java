package dev.akkad.sim.check;

import java.util.Set;

/**
 * The sequential specification that a history is checked against.
 *
 * @param <S> its state, compared by value
 */
public interface Model<S> {
    S init();

    /** The states after {@code op}: none if its result is impossible here, several if it has no result. */
    Set<S> step(S state, Op op);

    /**
     * Whether the operation, given its result, changes no state at any position. Never true without a result, because
     * an operation that fails here might succeed later.
     */
    boolean filterOnly(Op op);
}
