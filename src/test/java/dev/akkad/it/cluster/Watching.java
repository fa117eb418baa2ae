package dev.akkad.it.cluster;

import dev.akkad.sim.check.WatchRecord;
import java.util.ArrayList;
import java.util.List;

/** One watch on a stream of its own, recording every response until it ends. */
public final class Watching implements AutoCloseable {
    private final String name;
    private final String from;
    private final String to;
    private final List<WatchRecord.Delivery> deliveries = new ArrayList<>();
    private final long startRevision;
    private long lastRevision;
    private boolean ended;
    private String end = "";
    private Runnable cancel = () -> {};

    /** @param startRevision 1 or more */
    Watching(String name, String from, String to, long startRevision) {
        this.name = name;
        this.from = from;
        this.to = to;
        this.startRevision = startRevision;
        this.lastRevision = startRevision - 1;
    }

    /** How to end the stream. */
    synchronized void onClose(Runnable action) {
        cancel = action;
    }

    synchronized void told(WatchRecord.Delivery delivery) {
        deliveries.add(delivery);
        delivery.events().forEach(seen -> lastRevision = Math.max(lastRevision, seen.modRevision()));
    }

    synchronized void ended(String why) {
        ended = true;
        end = why;
    }

    /** Why the watch ended; empty while it is open. */
    public synchronized String end() {
        return end;
    }

    /** The stream is broken, or the watch was cancelled: nothing more comes. */
    public synchronized boolean isEnded() {
        return ended;
    }

    /** The last revision of which an event came; a watch that goes on where this one ended starts after it. */
    public synchronized long lastRevision() {
        return lastRevision;
    }

    public synchronized WatchRecord record() {
        return new WatchRecord(name, from, to, startRevision, true, List.copyOf(deliveries));
    }

    @Override
    public void close() {
        Runnable action;
        synchronized (this) {
            action = cancel;
        }
        action.run();
    }
}
