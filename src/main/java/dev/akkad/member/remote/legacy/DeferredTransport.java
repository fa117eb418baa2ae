package dev.akkad.member.remote.legacy;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.meter.Drops.Reason;
import dev.akkad.member.remote.PeerTraffic;
import dev.akkad.member.remote.PeerTransport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stands in for a transport that starts on demand, and hands it what it has missed. Thread-safe. */
public final class DeferredTransport implements PeerTransport {
    /** As many as Artery queues for one peer while it connects. */
    static final int WAITING_MAX = 1024;

    private record Waiting(long to, Lane lane, Bytes payload) {}

    private final PeerTraffic traffic;
    private final Runnable demand;

    // Guarded by this.
    private final Map<Long, List<String>> urls = new LinkedHashMap<>();
    private final Set<Long> removed = new LinkedHashSet<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private long waitingBytes;
    private @Nullable Receiver receiver;

    private volatile @Nullable PeerTransport started;

    /** @param demand asks for {@link #attach}; must not block */
    public DeferredTransport(PeerTraffic traffic, Runnable demand) {
        this.traffic = traffic;
        this.demand = demand;
    }

    /** From now on every call goes to {@code transport}. At most once. */
    public synchronized void attach(PeerTransport transport) {
        urls.forEach(transport::resolve);
        // After their URLs, at which they are told; before the receiver, which must not hear them.
        removed.forEach(id -> transport.resolve(id, List.of()));
        if (receiver != null) {
            transport.receiver(receiver);
        }
        waiting.forEach(next -> transport.send(next.to, next.lane, next.payload));
        waiting.clear();
        started = transport;
    }

    /** Whether payloads wait for the transport to start. */
    public synchronized boolean isHolding() {
        return !waiting.isEmpty();
    }

    @Override
    public void send(long to, Lane lane, Bytes payload) {
        PeerTransport transport = started;
        if (transport == null) {
            hold(new Waiting(to, lane, payload));
            demand.run();
        } else {
            transport.send(to, lane, payload);
        }
    }

    private synchronized void hold(Waiting next) {
        PeerTransport transport = started;
        if (transport != null) {
            transport.send(next.to, next.lane, next.payload);
        } else if (waiting.size() < WAITING_MAX && waitingBytes < SizeLimits.FORMER.payloadBytesMax()) {
            waiting.add(next);
            waitingBytes += next.payload.length();
        } else {
            traffic.dropped(Reason.UNREACHABLE, next.to, 1);
        }
    }

    @Override
    public synchronized void receiver(Receiver next) {
        PeerTransport transport = started;
        if (transport == null) {
            receiver = next;
        } else {
            transport.receiver(next);
        }
    }

    @Override
    public synchronized void resolve(long memberId, List<String> peerUrls) {
        PeerTransport transport = started;
        if (transport != null) {
            transport.resolve(memberId, peerUrls);
        } else if (peerUrls.isEmpty()) {
            removed.add(memberId);
        } else {
            removed.remove(memberId);
            urls.put(memberId, peerUrls);
        }
    }
}
