package dev.akkad.member.health.meter;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A member's actors as the web console shows them: their mailboxes, failures and recoveries. Thread-safe. */
public final class ActorMeters {
    static final int EVENTS_MAX = 100;

    /**
     * The mailbox of one actor, or the sum for the anonymous children of one parent.
     *
     * @param path such as {@code /user/raft/journal}, or {@code /user/watches/*} for such a sum
     * @param received the messages that the living actors have taken from it
     * @param held those of them that the lab holds back, because the actor is paused
     */
    public record Mailbox(String path, int actors, long waiting, long received, long held) {
        public Mailbox plus(Mailbox other) {
            return new Mailbox(
                    path, actors + other.actors, waiting + other.waiting, received + other.received, held + other.held);
        }
    }

    public enum Kind {
        /** The lab has injected or healed a fault. */
        FAULT,
        FAILED,
        RESTARTED,
        RECOVERED
    }

    /**
     * @param number counts from 1
     * @param at by the member's monotonic clock, in milliseconds
     * @param actor as its supervisor names it; empty for a fault
     */
    public record Event(long number, long at, Kind kind, String actor, String text) {}

    /**
     * @param restarts by the names that supervisors use
     * @param paused by the names that the lab uses, each with the number of writes that its pause blocks
     */
    public record Snapshot(
            long at,
            List<Mailbox> mailboxes,
            Map<String, Long> restarts,
            Map<String, Integer> paused,
            List<Event> events) {}

    private final Deque<Event> events = new ArrayDeque<>();
    private final Map<String, Long> restarts = new TreeMap<>();

    /** When each actor last failed, until it reports its recovery. */
    private final Map<String, Long> failedAt = new HashMap<>();

    private volatile LongSupplier clockMillis = () -> 0;
    private volatile Supplier<List<Mailbox>> mailboxes = List::of;
    private volatile Supplier<Map<String, Integer>> paused = Map::of;
    private long eventCount;

    public void bindClock(LongSupplier monotonicMillis) {
        clockMillis = monotonicMillis;
    }

    public void bindMailboxes(Supplier<List<Mailbox>> all) {
        mailboxes = all;
    }

    public void bindPaused(Supplier<Map<String, Integer>> all) {
        paused = all;
    }

    public synchronized void injected(String fault) {
        add(Kind.FAULT, "", "Lab: " + fault);
    }

    /** Leaves out the exception's message: it may quote a key, and every user sees these events. */
    public synchronized void failed(String actor, Throwable failure) {
        failedAt.put(actor, clockMillis.getAsLong());
        add(
                Kind.FAILED,
                actor,
                "Actor " + actor + " failed with " + failure.getClass().getSimpleName());
    }

    public synchronized void restarted(String actor) {
        restarts.merge(actor, 1L, Long::sum);
        add(Kind.RESTARTED, actor, "Its supervisor restarted " + actor + sinceFailure(actor));
    }

    /** Call whenever an actor has rebuilt its state. It counts only after a failure. */
    public synchronized void recovered(String actor, Supplier<String> state) {
        if (failedAt.containsKey(actor)) {
            add(Kind.RECOVERED, actor, "Actor " + actor + " recovered" + sinceFailure(actor) + ": " + state.get());
            failedAt.remove(actor);
        }
    }

    /** For the texts of recoveries. */
    public static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    private String sinceFailure(String actor) {
        Long failed = failedAt.get(actor);
        return failed == null ? "" : " after " + (clockMillis.getAsLong() - failed) + " ms";
    }

    private void add(Kind kind, String actor, String text) {
        if (events.size() == EVENTS_MAX) {
            events.remove();
        }
        events.add(new Event(++eventCount, clockMillis.getAsLong(), kind, actor, text));
    }

    public synchronized List<Event> eventsAfter(long number) {
        return events.stream().filter(event -> event.number() > number).toList();
    }

    public Snapshot snapshot() {
        List<Mailbox> all = mailboxes.get(); // outside the lock, because it walks every queue
        synchronized (this) {
            return new Snapshot(clockMillis.getAsLong(), all, Map.copyOf(restarts), paused.get(), List.copyOf(events));
        }
    }
}
