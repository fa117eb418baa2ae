package dev.akkad.member.client;

import dev.akkad.base.Bytes;
import dev.akkad.base.heap.HeapPool;
import dev.akkad.base.heap.ReadPins;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.health.meter.MemberMeters;
import dev.akkad.member.health.verdict.PairStatus;
import java.util.List;
import java.util.Optional;

/** A member as the client port sees it: its state and its calls. Every method is thread-safe and returns at once. */
public interface Member extends MemberAccess {
    /** The user whose valid token or certificate this is; empty if none, as while authentication is off. */
    String user(Credentials caller);

    /** Whether authentication is enabled; cheap enough for the hot path. True until the state is whole. */
    boolean isAuthEnabled();

    default InitialAuthState initialAuth() {
        return InitialAuthState.SETTLED;
    }

    /** {@code --max-txn-ops}, at which the parsing of a transaction stops. */
    default int txnOpsMax() {
        return Integer.MAX_VALUE;
    }

    default HeapPool heap() {
        return HeapPool.UNLIMITED;
    }

    /** Call before a read whose response may come in parts, and close the pin when that has ended. */
    default ReadPins.Pin pin(Request read) {
        return ReadPins.none();
    }

    Diagnosis diagnosis();

    /** The member's metrics. */
    MemberMeters meters();

    /** The progress of its start. Until its state is whole, calls wait and {@link #status} is not for clients. */
    Startup startup();

    /** Whether clients should prefer other members: it has yet to catch up, or to be promoted by autopilot. */
    default boolean holdsClients() {
        return false;
    }

    /**
     * Holds clients again if the other member of its pair serves without it. Returns whether it does, so that the
     * clients that it has should leave too.
     */
    default boolean holdClientsIfClaimLost() {
        return false;
    }

    /** Empty unless this is a voter, or the absent member, of a cluster with a witness. */
    default Optional<PairStatus> pair() {
        return Optional.empty();
    }

    /** Whether it has been absent from its pair, and is not promoted yet or may still lack its clients. */
    default boolean isRejoining() {
        return false;
    }

    /** The term for the header of a response from the state whose current revision was {@code revision}. */
    default long termAt(long revision) {
        return briefStatus().appliedTerm();
    }

    /** The member's recent status; cheap, never blocks. */
    MemberStatus status();

    /** Cheaper still: does not ask the store for its size. */
    default BriefStatus briefStatus() {
        return status().brief();
    }

    /** The membership as applied here, sorted by id. */
    List<MemberRecord> members();

    /** Whether the key exists, and ends in the id of its own lease, as that of a lock or an election does. */
    default boolean isSeat(Bytes key) {
        return false;
    }
}
