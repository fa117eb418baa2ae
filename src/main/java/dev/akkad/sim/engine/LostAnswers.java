package dev.akkad.sim.engine;

import dev.akkad.api.call.AnswerLoss;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How many answers to writes a cluster has yet to lose. Thread-safe. */
final class LostAnswers {
    private static final Logger LOG = LoggerFactory.getLogger(LostAnswers.class);

    private final AtomicInteger left = new AtomicInteger();

    void set(int count) {
        left.set(count);
    }

    /** For the member behind {@code port}. */
    AnswerLoss at(StablePort port) {
        return (method, transport) -> {
            boolean isLost = method.policy().writes() && left.getAndUpdate(count -> Math.max(0, count - 1)) > 0;

            if (isLost) {
                LOG.info("losing the answer to {}", method.name());
                port.breakConnection(transport.remote().address());
            }
            return isLost;
        };
    }
}
