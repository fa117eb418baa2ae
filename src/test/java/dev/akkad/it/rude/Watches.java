package dev.akkad.it.rude;

import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** A stream of equal watches that reads all the time, and remembers the keys of the events that it parses. */
final class Watches {
    private final Call<WatchResponse> call;
    private final int count;
    private final AtomicInteger answered = new AtomicInteger();
    private final Set<String> keys = ConcurrentHashMap.newKeySet();
    private volatile boolean isCancelled;

    /** One watch, whose events matter. */
    Watches(Connection connection, WatchRequest request) {
        this(connection.open(Api.WATCH), request, 1);
    }

    /** Many, whose events do not. */
    Watches(Connection connection, WatchRequest request, int count) {
        this(connection.open(Api.WATCH.skimmed()), request, count);
    }

    private Watches(Call<WatchResponse> call, WatchRequest request, int count) {
        this.call = call;
        this.count = count;
        call.read(response -> {
            if (response.getCanceled()) {
                isCancelled = true;
            }
            answered.addAndGet(response.getCreated() ? 1 : 0);
            if (count == 1) {
                response.getEventsList()
                        .forEach(event -> keys.add(event.getKv().getKey().toStringUtf8()));
            }
        });
        IntStream.range(0, count).forEach(i -> call.send(request));
    }

    Watches halfClose() {
        call.halfClose();
        return this;
    }

    /** Whether each watch has been created or refused. */
    boolean isAnswered() {
        return answered.get() == count || call.hasEnded();
    }

    /** Whether the client has been told that events will be missing. */
    boolean isBroken() {
        return isCancelled || call.hasEnded();
    }

    boolean hasSeen(String key) {
        return keys.contains(key);
    }
}
