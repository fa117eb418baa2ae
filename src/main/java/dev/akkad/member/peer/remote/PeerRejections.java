package dev.akkad.member.peer.remote;

import static dev.akkad.base.tls.HandshakeFailures.reason;

import dev.akkad.base.LogThrottle;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs failed peer handshakes and frames from other clusters. A repeated reason is logged once a minute, and the
 * total rate is limited, so that no remote host can flood the log.
 */
public final class PeerRejections {
    private static final Logger LOG = LoggerFactory.getLogger(PeerRejections.class);
    private static final int LINES_PER_SECOND = 10;
    private static final int TEXT_MAX = 200;

    private final LongSupplier seconds;
    private final LogThrottle repeats = LogThrottle.perMinute(1);
    private final LogThrottle lines = LogThrottle.perSecond(LINES_PER_SECOND);

    /** @param seconds a monotonic clock */
    public PeerRejections(LongSupplier seconds) {
        this.seconds = seconds;
    }

    /** @param remote where the connection came from; null = unknown */
    public void onInbound(@Nullable SocketAddress remote, SSLException failure) {
        String reason = reason(failure);
        if (shouldLog(reason)) {
            LOG.atWarn()
                    .addKeyValue(
                            "remote-addr",
                            remote instanceof InetSocketAddress tcp ? tcp.getHostString() + ":" + tcp.getPort() : "")
                    .addKeyValue("error", reason)
                    .log("rejected connection on peer endpoint");
        }
    }

    /** @param remote {@code host:port} of the peer's advertised URL */
    public void onOutbound(String remote, SSLException failure) {
        onOutbound(remote, reason(failure));
    }

    public void onHttpAnswer(String remote) {
        onOutbound(remote, "it answers in HTTP, as etcd or an HTTP proxy does; a proxy must pass TCP through");
    }

    private void onOutbound(String remote, String reason) {
        if (shouldLog(remote + reason)) {
            LOG.atWarn()
                    .addKeyValue("remote-peer", remote)
                    .addKeyValue("error", reason)
                    .log("cannot connect to a peer");
        }
    }

    /** Usually a mistake in a member's initial cluster or cluster token, from which the ids are derived. */
    public void onOtherCluster(String remote, long remoteId, long remoteCluster, long self, long cluster) {
        if (shouldLog(remote + remoteCluster)) {
            LOG.atWarn()
                    .addKeyValue("local-member-id", Long.toHexString(self))
                    .addKeyValue("local-member-cluster-id", Long.toHexString(cluster))
                    .addKeyValue("remote-peer-id", Long.toHexString(remoteId))
                    .addKeyValue("remote-peer-cluster-id", Long.toHexString(remoteCluster))
                    .addKeyValue("remote-peer", remote.length() > TEXT_MAX ? remote.substring(0, TEXT_MAX) : remote)
                    .log("request cluster ID mismatch");
        }
    }

    private boolean shouldLog(String text) {
        long now = TimeUnit.SECONDS.toMillis(seconds.getAsLong());
        // A remote host chooses the text and its length, so only the hash is kept.
        return repeats.admits(text.hashCode(), now) && lines.admits(now);
    }
}
