package dev.akkad.bench;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for a future, with a time-out and an error message for the user. */
final class Futures {
    private Futures() {}

    /** @param what the action, for the error message, such as {@code connect to 127.0.0.1:2379} */
    static <T> T await(Future<T> future, long seconds, String what) throws BenchException, InterruptedException {
        try {
            return future.get(seconds, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new BenchException("cannot " + what + ": " + cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new BenchException("cannot " + what + ": no answer within " + seconds + " s", e);
        }
    }
}
