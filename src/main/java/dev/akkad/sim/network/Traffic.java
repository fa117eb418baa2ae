package dev.akkad.sim.network;

import dev.akkad.base.Bytes;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage.SnapshotChunk;
import dev.akkad.member.peer.remote.PeerTransport.Lane;
import dev.akkad.sim.report.Findings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;

/** The snapshots and entries that have crossed each link since {@link #reset}, and the bound on them. */
public final class Traffic {
    /** A transfer that a fault had broken, one that an election cut short, the one that counts, and a spare. */
    private static final int STORES_MAX = 4;

    /** The repetition of a store that is smaller than one chunk is not worth a finding. */
    private static final long SLACK_BYTES = 256 << 10;

    private record Progress(long nextOffset, long bytes) {}

    private final Map<Network.Link, Long> snapshotBytes = new LinkedHashMap<>();
    private final Map<Long, Long> bytesByReceiver = new HashMap<>();
    private final Map<Long, Progress> transfers = new HashMap<>();
    private long storeBytes;

    public void reset() {
        snapshotBytes.clear();
        bytesByReceiver.clear();
    }

    void carried(Network.Link link, Lane lane, Bytes payload) {
        if (lane != Lane.RAFT) {
            bytesByReceiver.merge(link.to(), (long) payload.length(), Long::sum);
        }
        if (lane == Lane.BULK) {
            SnapshotChunk chunk = decode(payload);
            snapshotBytes.merge(link, (long) chunk.data().length(), Long::sum);
            Progress before = transfers.getOrDefault(chunk.transfer(), new Progress(0, 0));
            if (chunk.offset() >= before.nextOffset() && !chunk.data().isEmpty()) {
                Progress now = new Progress(
                        chunk.offset() + 1, before.bytes() + chunk.data().length());
                transfers.put(chunk.transfer(), now);
                storeBytes = Math.max(storeBytes, now.bytes());
            }
        }
    }

    private static SnapshotChunk decode(Bytes payload) {
        try {
            return (SnapshotChunk) PeerCodec.decode(payload);
        } catch (CodecException e) {
            throw new IllegalStateException("a member sent an undecodable chunk", e);
        }
    }

    /** Bytes of snapshots and entries. */
    public long bytesTo(long member) {
        return bytesByReceiver.getOrDefault(member, 0L);
    }

    /** Holds only for a time without faults, because any crash may cost a transfer. */
    public void checkSnapshots(Findings findings, LongFunction<String> names) {
        snapshotBytes.forEach((link, bytes) -> {
            if (bytes > STORES_MAX * storeBytes + SLACK_BYTES) {
                findings.add(
                        Findings.Kind.LIVENESS,
                        "all faults are healed, but %s sent %s %d bytes of snapshots, for a store of %d bytes"
                                .formatted(names.apply(link.from()), names.apply(link.to()), bytes, storeBytes));
            }
        });
    }
}
