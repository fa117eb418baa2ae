package dev.akkad.member.keyspace;

import dev.akkad.machine.Applied;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.pending.InFlight;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the responses to one batch of entries and sends them after the whole batch is applied. {@link #close}
 * releases the memory reserved for them; by then each recipient has reserved what it retains.
 */
final class AnswerBatch implements AutoCloseable {
    private record Answer(long id, Applied applied) {}

    private final InFlight inFlight;
    private final List<Answer> answers;
    private final List<ReadBudget> budgets = new ArrayList<>();

    AnswerBatch(InFlight inFlight, int entries) {
        this.inFlight = inFlight;
        this.answers = new ArrayList<>(entries);
    }

    /** The read budget for a request's response; none if no client waits here, as on followers and during replay. */
    ReadBudget budget(long id, Request request) {
        if (request instanceof Request.Put put && !put.prevKv()) {
            return ReadBudget.NOBODY; // the common case: the response needs no read
        }
        if (!inFlight.pending.isWanted(id)) {
            return ReadBudget.NOBODY;
        }
        ReadBudget budget = inFlight.pending.budget(id, request);
        budgets.add(budget);
        return budget;
    }

    /** Keeps only what a call of this member has paid for. */
    void add(long id, Applied applied) {
        if (inFlight.pending.isWaiting(id)) {
            answers.add(new Answer(id, applied.abridged()));
        }
    }

    void send() {
        answers.forEach(answer -> inFlight.pending.completeApplied(answer.id(), answer.applied()));
    }

    @Override
    public void close() {
        budgets.forEach(ReadBudget::giveBack);
    }
}
