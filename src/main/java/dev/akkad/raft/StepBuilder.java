package dev.akkad.raft;

import dev.akkad.raft.Step.ReadReady;
import dev.akkad.raft.Step.Signal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Collects the output of the current step. */
final class StepBuilder {
    /** A list that allocates nothing while it is empty. */
    private static final class LazyList<T> {
        private List<T> items = List.of();

        void add(T item) {
            if (items.isEmpty()) {
                items = new ArrayList<>();
            }
            items.add(item);
        }

        List<T> take() {
            List<T> taken = items;
            items = List.of();
            return taken.isEmpty() ? taken : Collections.unmodifiableList(taken);
        }
    }

    private final LazyList<RaftEvent> events = new LazyList<>();
    private final LazyList<Message> messages = new LazyList<>();
    private final LazyList<Message> messagesAfterWrite = new LazyList<>();
    private final LazyList<ReadReady> reads = new LazyList<>();
    private final LazyList<Signal> signals = new LazyList<>();

    void event(RaftEvent event) {
        events.add(event);
    }

    boolean hasEvents() {
        return !events.items.isEmpty();
    }

    void send(Message message) {
        messages.add(message);
    }

    void sendAfterWrite(Message message) {
        messagesAfterWrite.add(message);
    }

    void read(ReadReady ready) {
        reads.add(ready);
    }

    void signal(Signal signal) {
        signals.add(signal);
    }

    Step take(long sequence) {
        return new Step(
                sequence, events.take(), messages.take(), messagesAfterWrite.take(), reads.take(), signals.take());
    }
}
