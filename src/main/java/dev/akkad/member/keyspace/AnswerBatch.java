package dev.akkad.member.keyspace;

import dev.akkad.base.Defect;
import dev.akkad.machine.Outcome;
import dev.akkad.machine.ReadBudget;
import dev.akkad.machine.Request;
import dev.akkad.member.state.InFlight;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers to the entries that are applied together, kept until all of them are. The memory that they take is given back
 * at the end, however that comes; whoever is answered has counted by then what it keeps.
 */
final class AnswerBatch implements AutoCloseable {
    private record Answer(long id, Outcome outcome) {}

    private final InFlight inFlight;
    private final List<Answer> answers;
    private final List<ReadBudget> rooms = new ArrayList<>();

    AnswerBatch(InFlight inFlight, int entries) {
        this.inFlight = inFlight;
        this.answers = new ArrayList<>(entries);
    }

    /** What may be read to answer a request: nothing when nobody waits here, as on followers and in a replay. */
    ReadBudget room(long id, Request request) {
        if (request instanceof Request.Put put && !put.prevKv()) {
            return ReadBudget.NOBODY; // as nearly always: its answer tells nothing
        }
        if (Defect.ANSWER_UNBOUNDED.isOn()) {
            return ReadBudget.ENDLESS;
        }
        if (!inFlight.pending.isWanted(id)) {
            return ReadBudget.NOBODY;
        }
        ReadBudget room = inFlight.answers.loan(request);
        rooms.add(room);
        return room;
    }

    void add(long id, Outcome outcome) {
        answers.add(new Answer(id, outcome));
    }

    void send() {
        answers.forEach(answer -> inFlight.pending.complete(answer.id(), answer.outcome()));
    }

    @Override
    public void close() {
        rooms.forEach(ReadBudget::giveBack);
    }
}
