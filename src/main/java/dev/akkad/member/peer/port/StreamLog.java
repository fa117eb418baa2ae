package dev.akkad.member.peer.port;

import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.remote.PeerTransport.Lane;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** etcd's line for a connected peer, which start-up scripts wait for. */
final class StreamLog {
    private static final Logger LOG = LoggerFactory.getLogger(StreamLog.class);

    private StreamLog() {}

    static void established(Greeting self, long peer, Lane lane) {
        if (lane != Lane.BULK) { // etcd has no stream for snapshots
            LOG.atInfo()
                    .addKeyValue("stream-writer-type", lane == Lane.RAFT ? "stream Message" : "stream MsgApp v2")
                    .addKeyValue("local-member-id", Long.toHexString(self.memberId()))
                    .addKeyValue("remote-peer-id", Long.toHexString(peer))
                    .log("established TCP streaming connection with remote peer");
        }
    }
}
