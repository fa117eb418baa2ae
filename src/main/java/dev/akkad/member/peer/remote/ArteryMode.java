package dev.akkad.member.peer.remote;

import java.util.List;

/** Artery has one transport for all its connections, and none for Unix sockets. */
public enum ArteryMode {
    /** The member has no TCP address, and opens no port on loopback either. */
    OFF,
    PLAIN,
    TLS;

    /** The listeners decide, so Artery admits nobody whom they would refuse; if they differ, the advertised URL. */
    static ArteryMode of(String advertisedUrl, List<String> listenUrls) {
        List<String> tcp = listenUrls.stream().filter(PeerUrls::isTcp).toList();
        if (tcp.isEmpty() || !PeerUrls.isTcp(advertisedUrl)) {
            return OFF;
        }
        boolean isTls = PeerUrls.isTls(advertisedUrl)
                ? tcp.stream().anyMatch(PeerUrls::isTls)
                : tcp.stream().allMatch(PeerUrls::isTls);
        return isTls ? TLS : PLAIN;
    }
}
