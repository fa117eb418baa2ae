package dev.akkad.member.peer.remote;

import dev.akkad.base.Bytes;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSession;

/**
 * Checks where the TLS connections come from that the peer port passes on to Artery. Artery sees them all come from
 * loopback and tells its engines no address, so a connection is recognised by the random number in its ClientHello.
 */
public final class RelayedOrigins {
    /** The start of a connection up to the end of that number. */
    public static final int KEY_BYTES = 43;

    private final AddressCheck check;
    private final Map<Bytes, InetSocketAddress> origins = new ConcurrentHashMap<>();

    public RelayedOrigins(AddressCheck check) {
        this.check = check;
    }

    /** @return false if another open connection began with the same bytes */
    public boolean add(Bytes key, InetSocketAddress origin) {
        return origins.putIfAbsent(key, origin) == null;
    }

    public void remove(Bytes key) {
        origins.remove(key);
    }

    /** Blocks only where the answer depends on the check. A connection that is gone has no address to pass it with. */
    boolean admits(Bytes key, SSLSession session) {
        InetSocketAddress origin = origins.get(key);
        return origin == null ? check.isExempt(session) : check.admits(session, origin);
    }
}
