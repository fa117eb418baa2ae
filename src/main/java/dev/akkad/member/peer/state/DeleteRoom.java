package dev.akkad.member.peer.state;

import dev.akkad.machine.Machine;
import dev.akkad.machine.browse.KeyBrowser;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import org.jspecify.annotations.Nullable;

/**
 * Whether the disks have room for the tombstones of a delete. One that is committed and does not fit would hold up the
 * compaction that frees the space. Thread-safe.
 */
public final class DeleteRoom {
    /** What {@link #reserve} returns for a request that needs no room, or fits whatever else is deleted. */
    public static final Runnable UNRESERVED = () -> {};

    /** Up to this size a delete may use the headroom, so that locks are released when larger deletes are refused. */
    private static final long SMALL_BYTES = 64 << 10;

    /** This member's disk. */
    public interface Disk {
        /** What deletes may still write, and leave room to compact. */
        long roomBytes();

        /** The part of the room that a large delete must leave. */
        long headroomBytes();

        /** Whether all writes wait. Deletes do not get it so far, and refusing them would not bring it back. */
        boolean isFull();
    }

    private final PeerReports peers;
    private final AdmittedDeletes admitted = new AdmittedDeletes();

    private volatile @Nullable Disk disk;

    DeleteRoom(PeerReports peers) {
        this.peers = peers;
    }

    public void bind(Disk own) {
        disk = own;
    }

    /** For the member's report; 0 = this member limits no delete. */
    public long reportedBytes(@Nullable Machine machine) {
        Disk own = disk;
        return own == null
                        || machine == null
                        || own.isFull()
                        || own.roomBytes() - own.headroomBytes()
                                >= machine.browser().allTombstonesBytes()
                ? 0
                : Math.max(1, own.roomBytes());
    }

    /**
     * For a client's request. Members admit deletes without knowing of each other's, so each has an equal share of the
     * room.
     *
     * @return what to run when the request is applied; null if it does not fit
     */
    public @Nullable Runnable reserve(Machine machine, Principal principal, Request request, long nowMillis) {
        Disk own = disk;
        if (own == null || !KeyBrowser.mayDelete(request) || fitsAll(own, machine, nowMillis)) {
            return UNRESERVED;
        }
        // A standby has only one writer, whose revisions cannot be split.
        int shares = request instanceof StandbyRequest
                ? 1
                : Math.max(1, machine.members().size());
        long bytes = count(own, machine, request, shares, nowMillis);
        if (machine.refusal(principal, request) != null) {
            // It must not take the room of others, but may be permitted by the time it is applied.
            return fits(own, bytes, shares, nowMillis) ? UNRESERVED : null;
        }
        return take(own, bytes, shares, nowMillis);
    }

    /** The same for an expiry. Only the leader proposes one, and it cannot be split, so it gets all the room. */
    public @Nullable Runnable reserveExpiry(Machine machine, long leaseId, long nowMillis) {
        Disk own = disk;
        return own == null || fitsAll(own, machine, nowMillis)
                ? UNRESERVED
                : take(own, count(own, machine, new Request.LeaseRevoke(leaseId), 1, nowMillis), 1, nowMillis);
    }

    private boolean fitsAll(Disk own, Machine machine, long nowMillis) {
        return machine.browser().allTombstonesBytes() <= room(own, false, 1, nowMillis);
    }

    /** It may visit a million keys, so it holds no lock. */
    private long count(Disk own, Machine machine, Request request, int shares, long nowMillis) {
        long bytesMax = Math.max(SMALL_BYTES, room(own, false, shares, nowMillis));
        long bytes = machine.browser().tombstoneBytes(request, bytesMax);
        // A count that has stopped early must not fit, even if the room has grown since.
        return bytes <= bytesMax ? bytes : Long.MAX_VALUE;
    }

    private synchronized @Nullable Runnable take(Disk own, long bytes, int shares, long nowMillis) {
        if (!fits(own, bytes, shares, nowMillis)) {
            return null;
        }
        return bytes == 0 ? UNRESERVED : admitted.add(bytes, nowMillis);
    }

    private boolean fits(Disk own, long bytes, int shares, long nowMillis) {
        boolean isSmall = bytes <= SMALL_BYTES;
        return bytes == 0 || bytes <= room(own, isSmall, shares, nowMillis) || isSmall && own.isFull();
    }

    /** On the fullest disk. */
    private long room(Disk own, boolean isSmall, int shares, long nowMillis) {
        long kept = isSmall ? 0 : own.headroomBytes();
        long room = (own.roomBytes() - kept) / shares - admitted.unknownAt(nowMillis);
        for (PeerReports.Received peer : peers.shortOfRoom(nowMillis)) {
            room = Math.min(room, (peer.report().roomBytes() - kept) / shares - admitted.unknownAt(peer.atMillis()));
        }
        return room;
    }

    /**
     * A compaction keeps the tombstones of its own revision, as in etcd. If that is the newest, only another write lets
     * the next compaction free them, so the alarm must wait for one although space is low.
     */
    public boolean needsWrite(Machine machine) {
        Disk own = disk;
        return own != null
                && machine.compactRevision() == machine.revision()
                && machine.indexedKeys() > machine.liveKeys()
                && own.roomBytes() > 0;
    }

    /** Whether a request can be that write. The disk's room already excludes the others that are in flight. */
    public boolean canAdvanceRevision(Machine machine, Request request) {
        Disk own = disk;
        return own != null
                && !(request instanceof Request.LeaseGrant)
                && machine.alarms().isEmpty()
                && 2 * Machine.cost(request) <= own.roomBytes(); // in the journal, and in the store
    }
}
