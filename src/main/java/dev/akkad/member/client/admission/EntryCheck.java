package dev.akkad.member.client.admission;

import dev.akkad.base.Bytes;
import dev.akkad.base.LogThrottle;
import dev.akkad.base.SizeLimits;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses an entry that a member could not receive or read, before it is proposed: in the log it would stop all
 * later writes.
 *
 * <p>Every member that has announced its limit must take the entry. One that has not been heard may have a small
 * heap, so a majority must remain without it; if need be it gets a snapshot in place of the entry, as a replica
 * does. Thread-safe.
 */
final class EntryCheck {
    private static final Logger LOG = LoggerFactory.getLogger(EntryCheck.class);

    /** So that a standby can replay the largest request of a source with the same limit. */
    private static final int REPLAY_OVERHEAD_BYTES = 16 * 1024;

    private final long self;
    private final int requestBytesMax;
    private final PeerState peers;
    private final Clock clock;
    private final LogThrottle lines = LogThrottle.perSecond(1);

    EntryCheck(long self, int requestBytesMax, PeerState peers, Clock clock) {
        this.self = self;
        this.requestBytesMax = requestBytesMax;
        this.peers = peers;
        this.clock = clock;
    }

    Optional<EtcdError> refusal(Request request, Bytes entry, Supplier<List<MemberRecord>> members) {
        if (request instanceof StandbyRequest) {
            return refusalOfSize(entry.length(), requestBytesMax + REPLAY_OVERHEAD_BYTES, members);
        }
        Optional<EtcdError> tooLarge = refusalOfSize(entry.length(), members);
        if (tooLarge.isPresent() || isFlat(request)) {
            return tooLarge;
        }
        // Only excessive nesting makes an entry unreadable.
        return EntryCodec.isReadable(entry) ? Optional.empty() : Optional.of(EtcdError.TOO_MANY_OPS);
    }

    /** The frequent writes, which are not worth decoding again. */
    private static boolean isFlat(Request request) {
        return request instanceof Request.Put
                || request instanceof Request.Txn txn && hasNoTxn(txn.success()) && hasNoTxn(txn.failure());
    }

    private static boolean hasNoTxn(List<? extends Request> branch) {
        for (Request op : branch) {
            if (op instanceof Request.Txn) {
                return false;
            }
        }
        return true;
    }

    Optional<EtcdError> refusalOfSize(int entryBytes, Supplier<List<MemberRecord>> members) {
        return refusalOfSize(entryBytes, requestBytesMax, members);
    }

    private Optional<EtcdError> refusalOfSize(int entryBytes, int bytesMax, Supplier<List<MemberRecord>> members) {
        if (entryBytes > bytesMax) {
            return Optional.of(EtcdError.REQUEST_TOO_LARGE);
        }
        return entryBytes <= SizeLimits.ENTRY_BYTES_MIN ? Optional.empty() : refusalByPeers(entryBytes, members.get());
    }

    private Optional<EtcdError> refusalByPeers(int entryBytes, List<MemberRecord> members) {
        int voters = 0;
        int takers = 0;
        for (MemberRecord member : members) {
            if (member.learner() && peers.replicas.contains(member.id())) {
                continue;
            }
            Optional<SizeLimits> told = peers.sizes.of(member.id());
            int bytesMax = member.id() == self
                    ? entryBytes
                    : told.orElse(SizeLimits.ASSUMED).entryBytesMax();
            if (entryBytes > bytesMax && told.isPresent()) {
                log(
                        entryBytes,
                        "member %x takes at most %d bytes; give it a larger heap".formatted(member.id(), bytesMax));
                return Optional.of(EtcdError.REQUEST_TOO_LARGE);
            }
            voters += member.learner() ? 0 : 1;
            takers += member.learner() || entryBytes > bytesMax ? 0 : 1;
        }
        if (2 * takers > voters) {
            return Optional.empty();
        }
        log(entryBytes, "no majority of the members has announced that it takes this size");
        return Optional.of(EtcdError.UNHEALTHY);
    }

    private void log(int entryBytes, String reason) {
        if (lines.admits(clock.monotonicMillis())) {
            LOG.warn("refused a request of {} bytes: {}", entryBytes, reason);
        }
    }
}
