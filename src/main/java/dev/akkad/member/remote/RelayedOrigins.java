package dev.akkad.member.remote;

import dev.akkad.base.Bytes;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Where the TLS connections come from that the peer port passes on to Artery. Artery sees them all come from loopback
 * and tells its engines no address, so a connection is recognised by the random number in its ClientHello.
 */
public final class RelayedOrigins {
    /** The start of a connection up to the end of that number. */
    public static final int KEY_BYTES = 43;

    private final Map<Bytes, InetAddress> origins = new ConcurrentHashMap<>();

    /** @return false if another open connection began with the same bytes */
    public boolean add(Bytes key, InetAddress origin) {
        return origins.putIfAbsent(key, origin) == null;
    }

    public void remove(Bytes key) {
        origins.remove(key);
    }

    /** A connection that did not come through the peer port was made on this machine. */
    InetAddress of(Bytes key) {
        return origins.getOrDefault(key, InetAddress.getLoopbackAddress());
    }
}
