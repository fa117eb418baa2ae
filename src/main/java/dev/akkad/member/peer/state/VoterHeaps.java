package dev.akkad.member.peer.state;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The heaps that limit the cluster's data: those of the voters that are heard.
 *
 * @param members all that admit writes, each without knowing of the others' writes in flight
 */
public record VoterHeaps(List<PeerHeap> heaps, int members, long atMillis) {
    /** Longer than a pause of the garbage collector, which a nearly full heap makes likely. */
    public static final long SILENCE_MILLIS = 5000;

    public static VoterHeaps of(MemberEnvironment env, PeerState peers, List<MemberRecord> members) {
        long now = env.clock().monotonicMillis();
        List<PeerHeap> heaps = new ArrayList<>();
        for (long voter : MemberRecord.voters(members)) {
            if (voter == env.settings().memberId()) {
                heaps.add(new PeerHeap(voter, env.heap().plan(), 0));
            } else if (heardRecently(peers.connections, voter, now)) {
                PeerHeap.of(peers, voter, now).ifPresent(heaps::add);
            }
        }
        return new VoterHeaps(heaps, Math.max(1, members.size()), now);
    }

    private static boolean heardRecently(Connections connections, long voter, long now) {
        OptionalLong heard = connections.lastHeardMillis(voter);
        if (heard.isEmpty()) {
            return connections.isConnected(voter, now);
        }
        return now - heard.getAsLong() <= SILENCE_MILLIS;
    }

    /** Whether data of this size on this member would soon make it refuse writes, for the sake of some voter. */
    public boolean isNearLimit(long ownBytes) {
        return heaps.stream().anyMatch(heap -> heap.plan().isNearLimit(ownBytes));
    }

    /** The one with the least room; null if no voter is heard. */
    @Nullable
    public PeerHeap fullest(long ownBytes) {
        PeerHeap fullest = null;
        for (PeerHeap heap : heaps) {
            fullest = fullest == null || heap.roomBytes(ownBytes) < fullest.roomBytes(ownBytes) ? heap : fullest;
        }
        return fullest;
    }
}
