package dev.akkad.member.remote;

import java.util.List;

/** Validates peer URLs from clients: one {@code http://host:port} or {@code https://host:port} per member. */
public final class PeerUrls {
    private PeerUrls() {}

    /**
     * Whether the transport can use them. Checked before the proposal, because a URL in the log stays there. Unlike
     * etcd, akkad accepts neither several URLs nor Unix sockets.
     */
    public static boolean areValid(List<String> urls) {
        if (urls.size() != 1) {
            return false;
        }
        try {
            PeerAddress.ofUrl(urls.get(0));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
