package dev.akkad.member.state;

import dev.akkad.machine.KeyBrowser;
import dev.akkad.machine.Machine;
import dev.akkad.machine.Request;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Whether the disks have room for the tombstones of a delete. One that is committed and does not fit would hold up the
 * compaction that frees the space. Thread-safe.
 */
public final class DeleteRoom {
    /** A smaller delete may use the margin of this member's disk, and is not worth remembering. */
    private static final long SMALL_BYTES = 64 << 10;

    /** A smaller one fits into the margin of any peer that is not full, and one full peer must not stop it. */
    private static final long LARGE_BYTES = 4 << 20;

    /**
     * By then a proposal has been applied or lost. A client that leaves gets no answer that would release its bytes.
     */
    private static final long IN_FLIGHT_MILLIS = 10_000;

    /** This member's disk. */
    public interface Disk {
        long roomBytes();

        /** Whether a small delete still leaves room to compact. */
        boolean hasMargin();

        /**
         * Whether all writes wait. Only another program gets it so far, and a small delete then waits like the rest.
         */
        boolean isFull();
    }

    /** A delete that was admitted. */
    public static final class Reservation {
        /** Of a delete that needs no release. */
        public static final Reservation NONE = new Reservation(0, 0);

        private final long bytes;
        private final long atMillis;
        private volatile boolean isApplied;

        private Reservation(long bytes, long atMillis) {
            this.bytes = bytes;
            this.atMillis = atMillis;
        }

        /** From now on the disk's own figure includes it. */
        public void release() {
            isApplied = true;
        }
    }

    private final PeerReports peers;

    /** Until every current report of a peer is newer. */
    private final Queue<Reservation> recent = new ConcurrentLinkedQueue<>();

    private volatile @Nullable Disk disk;

    DeleteRoom(PeerReports peers) {
        this.peers = peers;
    }

    public void bind(Disk own) {
        disk = own;
    }

    /** For the member's report; 0 = enough for any delete. */
    public long reportedBytes(@Nullable Machine machine) {
        Disk own = disk;
        return own == null
                        || machine == null
                        || own.roomBytes() >= machine.browser().allTombstonesBytes()
                ? 0
                : Math.max(1, own.roomBytes());
    }

    /** Null if the request does not fit. */
    public @Nullable Reservation reserve(Machine machine, Request request, long nowMillis) {
        Disk own = disk;
        if (own == null || request instanceof Request.Put) {
            return Reservation.NONE;
        }
        KeyBrowser keys = machine.browser();
        long room = room(own, nowMillis);
        long bytes = keys.allTombstonesBytes() <= room ? 0 : keys.tombstoneBytes(request, Math.max(SMALL_BYTES, room));
        if (bytes <= SMALL_BYTES) {
            return bytes == 0 || own.hasMargin() || own.isFull() ? Reservation.NONE : null;
        }
        return reserve(own, bytes, nowMillis);
    }

    private synchronized @Nullable Reservation reserve(Disk own, long bytes, long nowMillis) {
        if (bytes > room(own, nowMillis)) {
            return null;
        }
        Reservation reservation = new Reservation(bytes, nowMillis);
        recent.add(reservation);
        return reservation;
    }

    /**
     * A compaction keeps the tombstones of its own revision, as in etcd. If that is the newest, only another write lets
     * the next compaction free them, so one must pass although space is low.
     */
    public boolean needsWrite(Machine machine) {
        Disk own = disk;
        return own != null
                && machine.compactRevision() == machine.revision()
                && machine.indexedKeys() > machine.liveKeys()
                && own.hasMargin();
    }

    private long room(Disk own, long nowMillis) {
        recent.removeIf(each -> nowMillis - each.atMillis > PeerReports.CURRENT_MILLIS + IN_FLIGHT_MILLIS);
        long room = own.roomBytes() - bytes(each -> !each.isApplied && nowMillis - each.atMillis < IN_FLIGHT_MILLIS);
        for (PeerReports.Received peer : peers.shortOfRoom(nowMillis)) {
            long unreported = bytes(each -> each.atMillis > peer.atMillis() - (each.isApplied ? 0 : IN_FLIGHT_MILLIS));
            room = Math.min(room, Math.max(LARGE_BYTES, peer.report().roomBytes() - unreported));
        }
        return room;
    }

    private long bytes(Predicate<Reservation> counts) {
        long bytes = 0;
        for (Reservation each : recent) {
            bytes += counts.test(each) ? each.bytes : 0;
        }
        return bytes;
    }
}
