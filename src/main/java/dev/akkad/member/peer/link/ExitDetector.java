package dev.akkad.member.peer.link;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Suspects that a peer's process has exited when all the connections that it opened have closed, and its machine
 * refuses a new one. Silence is never a reason. The thread of {@link PeerLinks} drives it.
 *
 * <p>Probes repeat for an election time-out, after which Raft needs no help. A message that was still on its way ends
 * Raft's suspicion, and the next refusal renews it.
 */
public final class ExitDetector {
    /** Shorter than a heartbeat interval, so that a port which accepts again ends the suspicion in time. */
    static final long INTERVAL_MILLIS = 40;

    /** A process that exits may close its listener last, so this many probes may still get in. */
    private static final int EARLY_PROBES = 4;

    /** Doubles with each of them. */
    private static final long EARLY_DELAY_MILLIS = 2;

    /** No method blocks, or calls back before it returns. */
    public interface Prober {
        /** After the delay, dials the peer's URLs. Reports true if one refuses and none accepts. */
        void probe(long peer, long delayMillis, Consumer<Boolean> isRefused);

        void suspect(long peer, boolean isSuspected);
    }

    /** The time since a peer's last connection closed. */
    private static final class Absence {
        private int probes;
    }

    private final PeerLinks.Timing timing;
    private final Prober prober;
    private final Map<Long, Integer> connections = new HashMap<>();
    private final Map<Long, Absence> absences = new HashMap<>();

    public ExitDetector(PeerLinks.Timing timing, Prober prober) {
        this.timing = timing;
        this.prober = prober;
    }

    /** A connection that the peer has opened was admitted. */
    public void onOpened(long peer) {
        connections.merge(peer, 1, Integer::sum);
        if (absences.remove(peer) != null) {
            prober.suspect(peer, false);
        }
    }

    public void onClosed(long peer) {
        Integer left = connections.computeIfPresent(peer, (same, count) -> count > 1 ? count - 1 : null);
        if (left == null && timing.fastFailover()) {
            Absence absence = new Absence();
            absences.put(peer, absence);
            probe(peer, absence, 0);
        }
    }

    private void probe(long peer, Absence absence, long delayMillis) {
        absence.probes++;
        prober.probe(peer, delayMillis, isRefused -> {
            if (absences.get(peer) == absence) {
                onProbed(peer, absence, isRefused);
            }
        });
    }

    private void onProbed(long peer, Absence absence, boolean isRefused) {
        boolean isSuspected = isRefused && absence.probes * INTERVAL_MILLIS < timing.electionMillis();
        prober.suspect(peer, isSuspected);
        if (isSuspected) {
            probe(peer, absence, INTERVAL_MILLIS);
        } else if (absence.probes <= EARLY_PROBES) {
            probe(peer, absence, EARLY_DELAY_MILLIS << absence.probes);
        } else {
            absences.remove(peer);
        }
    }
}
