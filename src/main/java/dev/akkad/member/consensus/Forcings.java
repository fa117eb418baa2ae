package dev.akkad.member.consensus;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.raft.Entry;
import dev.akkad.raft.ForceNewCluster;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.RaftLog;
import java.util.List;
import java.util.Optional;

/**
 * Writes and finds the entry with which {@code --force-new-cluster} begins a history. It shares a journal record with
 * the removals, so no crash parts them.
 */
final class Forcings {
    private static final int ENTRY_BYTES_MAX = 512;

    private Forcings() {}

    /** @param bump what is added to the revision if a member is removed, which may have had later writes */
    static List<RaftEvent> events(MemberEnvironment env, RaftLog log, long bump) {
        boolean removes = log.membership().all().size() > 1;
        Lineage forced = Lineage.UNKNOWN.forcedInLog(
                env.newRandomId(), log.lastIndex(), env.clock().wallMillis());
        Request request = new Request.SetHistory(Request.SetHistory.Step.FORCE, forced.withBump(removes ? bump : 0));
        return ForceNewCluster.events(
                log, env.settings().memberId(), EntryCodec.encode(env.nextId(), Principal.SELF, request));
    }

    /** Raft hears its peers long before a large store is open and has applied these entries. */
    static void announce(RaftLog log, PeerHistories histories) {
        boolean mayFollowRemoval = true;
        for (long index = Math.max(log.baseIndex(), histories.storedIndex()) + 1;
                index <= log.committedIndex();
                index++) {
            Entry entry = log.entry(index);
            if (mayFollowRemoval && entry.kind() == Entry.Kind.COMMAND) {
                forcingIn(entry.data()).ifPresent(histories::forced);
            }
            mayFollowRemoval = entry.kind() == Entry.Kind.CONFIG;
        }
        histories.replayed(log.lastIndex());
    }

    /** The state machine reports an entry that cannot be read. */
    private static Optional<Lineage> forcingIn(Bytes command) {
        boolean isCandidate =
                !command.isEmpty() && command.length() <= ENTRY_BYTES_MAX && EntryCodec.isReadable(command);
        return isCandidate
                        && EntryCodec.decode(command).request() instanceof Request.SetHistory set
                        && set.step() == Request.SetHistory.Step.FORCE
                ? Optional.of(set.lineage())
                : Optional.empty();
    }
}
