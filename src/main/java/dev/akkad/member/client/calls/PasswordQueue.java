package dev.akkad.member.client.calls;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.Reply;
import dev.akkad.member.runtime.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The work that waits for bcrypt. Addresses and names take turns, and root has a turn of its own, which its connections
 * share. After a restart thousands of clients send the same few passwords, so equal work is done once. Thread-safe.
 */
final class PasswordQueue {
    static final String ROOT = "root";

    /**
     * A guess that joins a user's real login costs no check. So nothing is shared while more passwords wait for one
     * name.
     */
    private static final int SHARED_KEYS_MAX = 4;

    /** Work with equal keys has equal results. */
    private final class Work {
        private final String name;
        private final Object key;
        private final Reply<Outcome> reply;
        private final Supplier<Bytes> bcrypt;
        private final Consumer<Bytes> then;
        private final long sinceMillis = clock.monotonicMillis();

        /** The work retains its call, even if the client gives up. */
        private final Optional<Reservation> kept;

        Work(String name, Object key, Reply<Outcome> reply, Supplier<Bytes> bcrypt, Consumer<Bytes> then) {
            this.name = name;
            this.key = key;
            this.reply = reply;
            this.bcrypt = bcrypt;
            this.then = then;
            this.kept = Optional.ofNullable(reply.reservation()).map(Reservation::keep);
        }
    }

    private final Executor hashing;
    private final Clock clock;
    private final FairQueue<Work> turns;

    /** What is not answered yet, oldest first. */
    private final Map<Object, Set<Work>> waiting = new LinkedHashMap<>();

    private final Map<String, Integer> keysByName = new HashMap<>();

    PasswordQueue(int sizeMax, Executor hashing, Clock clock) {
        this.hashing = hashing;
        this.clock = clock;
        this.turns = new FairQueue<>(sizeMax, group -> group.endsWith(" " + ROOT));
    }

    void add(String name, Object key, Reply<Outcome> reply, Supplier<Bytes> bcrypt, Consumer<Bytes> then) {
        Work work;
        synchronized (this) {
            work = new Work(
                    name, keysByName.getOrDefault(name, 0) < SHARED_KEYS_MAX ? key : new Object(), reply, bcrypt, then);
            if (!waiting.containsKey(work.key)) {
                keysByName.merge(name, 1, Integer::sum);
            }
            waiting.computeIfAbsent(work.key, absent -> new LinkedHashSet<>()).add(work);
        }
        boolean isRoot = name.equals(ROOT);
        turns.add(reply.origin() + (isRoot ? " " + ROOT : ""), isRoot ? reply.connection() : name, work)
                .ifPresentOrElse(this::refuse, () -> hashing.execute(() -> run(turns.remove())));
    }

    /** Of the oldest; 0 if nothing waits. */
    synchronized long waitMillis() {
        return waiting.isEmpty()
                ? 0
                : clock.monotonicMillis()
                        - waiting.values().iterator().next().iterator().next().sinceMillis;
    }

    private void run(Work work) {
        if (!work.reply.isWanted()) {
            refuse(work);
        } else if (take(work)) {
            long beganNanos = clock.monotonicNanos();
            Bytes result = work.bcrypt.get();
            work.reply.onRead(clock.monotonicNanos() - beganNanos);
            work.then.accept(result);
            takeAll(work).forEach(equal -> equal.then.accept(result));
        }
    }

    private void refuse(Work work) {
        if (take(work)) {
            work.reply.complete(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));
        }
    }

    private synchronized boolean take(Work work) {
        Set<Work> equal = waiting.get(work.key);
        boolean wasWaiting = equal != null && equal.remove(work);
        if (wasWaiting) {
            work.kept.ifPresent(Reservation::letGo);
        }
        if (equal != null && equal.isEmpty()) {
            takeAll(work);
        }
        return wasWaiting;
    }

    private synchronized Set<Work> takeAll(Work like) {
        Set<Work> equal = waiting.remove(like.key);
        if (equal == null) {
            return Set.of();
        }
        keysByName.computeIfPresent(like.name, (name, keys) -> keys == 1 ? null : keys - 1);
        equal.forEach(work -> work.kept.ifPresent(Reservation::letGo));
        return equal;
    }
}
