package dev.akkad.tools.backup.run;

import dev.akkad.base.net.HttpCall;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.daemon.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * This host's clock, checked against the cluster's. Where they disagree nobody knows which is right, so objects get the
 * later time and retention goes by the earlier one. Thread-safe.
 */
final class Clocks {
    /** The cluster tells its time in whole seconds. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    /** Beyond this difference a stamp says too little for {@code --time}. */
    private static final Duration DOUBT = Duration.ofMinutes(1);

    private final Workspace workspace;
    private volatile Duration clusterAhead = Duration.ZERO;

    Clocks(Workspace workspace) {
        this.workspace = workspace;
    }

    /** By the Date header of the first member that sends one. Without any, the last result stays. */
    void compare(ClientSettings cluster) {
        for (Address address : cluster.addresses()) {
            Optional<Duration> ahead = address.path().isEmpty() ? ask(cluster, address) : Optional.empty();
            if (ahead.isPresent()) {
                adopt(ahead.get().abs().compareTo(TOLERANCE) > 0 ? ahead.get() : Duration.ZERO, address);
                return;
            }
        }
    }

    private static Optional<Duration> ask(ClientSettings cluster, Address address) {
        try {
            HttpCall call = cluster.get(address, "/version", TOLERANCE).connect();
            Instant asked = Instant.now();
            call.orFail().stream().close();
            Instant answered = Instant.now();
            return call.date()
                    .filter(_ -> answered.isBefore(asked.plusSeconds(1)))
                    .map(told -> Duration.between(answered, told.plusMillis(500)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private synchronized void adopt(Duration ahead, Address address) {
        if (ahead.minus(clusterAhead).abs().compareTo(TOLERANCE) > 0) {
            clusterAhead = ahead;
            workspace.log(
                    ahead.isZero()
                            ? "the clocks agree again"
                            : "warning: the clock of %s is %d s %s this host's; objects get the later time"
                                    .formatted(
                                            address.text(),
                                            ahead.abs().toSeconds(),
                                            ahead.isNegative() ? "behind" : "ahead of"));
        }
    }

    /** @param own a time by this host's clock */
    Instant later(Instant own) {
        Duration ahead = clusterAhead;
        return ahead.isNegative() ? own : own.plus(ahead);
    }

    Instant earlier(Instant own) {
        Duration ahead = clusterAhead;
        return ahead.isNegative() ? own.plus(ahead) : own;
    }

    /** For a stamp. */
    Instant now() {
        return later(Instant.now());
    }

    boolean areFarApart() {
        return clusterAhead.abs().compareTo(DOUBT) > 0;
    }

    /** Also if the stamp is that far ahead: a clock was wrong. */
    boolean hasPassed(Duration interval, Instant stamp) {
        return Duration.between(stamp, now()).abs().compareTo(interval) >= 0;
    }
}
