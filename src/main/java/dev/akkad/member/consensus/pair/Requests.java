package dev.akkad.member.consensus.pair;

import dev.akkad.member.consensus.witness.WitnessClient;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A series of requests to the witness, with a pause that doubles after each failure. Times are as in {@link Facts}. */
final class Requests {
    private static final double PAUSE_MIN = 0.125;

    private final Executor actor;
    private final double pauseMax;

    private int pending;
    private double pause;
    private double sentAt;

    /** @param actor runs the callbacks */
    Requests(Executor actor, double pauseMax) {
        this.actor = actor;
        this.pauseMax = pauseMax;
    }

    boolean isDue(double now) {
        return pending == 0 && now >= sentAt + pause;
    }

    double pendingFor(double now) {
        return pending == 0 ? 0 : now - sentAt;
    }

    <T> void send(double now, CompletableFuture<T> request, Consumer<T> onResult, Consumer<String> onError) {
        pending++;
        sentAt = now;
        var unused = request.whenComplete((result, failure) -> actor.execute(() -> {
            pending--;
            if (failure == null) {
                onResult.accept(result);
            } else {
                backOff();
                onError.accept(WitnessClient.textOf(failure));
            }
        }));
    }

    void backOff() {
        pause = pause > pauseMax ? PAUSE_MIN : Math.min(pauseMax, Math.max(PAUSE_MIN, 2 * pause));
    }

    /** Counted from the last request. */
    void pauseFor(double time) {
        pause = time;
    }
}
