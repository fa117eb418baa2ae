package dev.akkad.member.keyspace.state;

import java.util.ArrayList;
import java.util.List;

/**
 * The terms of the last applied entries, for response headers. Clients such as Patroni recognize a stale answer by its
 * term, so an answer must not get a term that was applied between its read and its sending.
 *
 * <p>One thread writes, and any may read.
 */
public final class AppliedTerms {
    static final int TERMS_MAX = 64;

    /** The store had {@code revision} when the first entry of {@code term} was applied. */
    private record Start(long term, long revision) {}

    /** The newest first. */
    private volatile List<Start> starts = List.of(new Start(0, 0));

    /** Call before an entry of {@code term} changes the store, which has {@code revision}. */
    public void begin(long term, long revision) {
        if (term > last()) {
            List<Start> next = new ArrayList<>(starts.subList(0, Math.min(starts.size(), TERMS_MAX - 1)));
            next.add(0, new Start(term, revision));
            starts = List.copyOf(next);
        }
    }

    public long last() {
        return starts.get(0).term();
    }

    /** The last term in which {@code revision} was the current one; 0 if that is no longer known. */
    public long at(long revision) {
        for (Start start : starts) {
            if (start.revision() <= revision) {
                return start.term();
            }
        }
        return 0;
    }
}
