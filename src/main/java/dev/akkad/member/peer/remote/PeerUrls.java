package dev.akkad.member.peer.remote;

import java.util.List;

/** Peer URLs: {@code http://host:port}, {@code unix://path}, and both with TLS. */
public final class PeerUrls {
    private static final int URLS_MAX = 16;
    private static final String AFTER_SCHEME = "://";

    private PeerUrls() {}

    /** Whether a member can have these URLs. Checked before the proposal, because a URL in the log stays there. */
    public static boolean areValid(List<String> urls) {
        return !urls.isEmpty() && urls.size() <= URLS_MAX && urls.stream().allMatch(PeerUrls::isValid);
    }

    public static boolean isValid(String url) {
        return isTcp(url) || isUnix(url) && !path(url).isEmpty();
    }

    public static boolean isTcp(String url) {
        try {
            PeerAddress.ofUrl(url);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    public static boolean isUnix(String url) {
        return url.startsWith("unix://") || url.startsWith("unixs://");
    }

    public static boolean isTls(String url) {
        return url.startsWith("https://") || url.startsWith("unixs://");
    }

    /** The same address with or without TLS. */
    static String withTls(String url, boolean isTls) {
        return (isUnix(url) ? "unix" : "http") + (isTls ? "s://" : "://") + path(url);
    }

    /** The host that the certificate at a valid URL must name. As in etcd, a socket may be called {@code host:port}. */
    public static String serverName(String url) {
        String tcp = "https://" + path(url).replaceFirst(":[0-9]+$", ":1");
        return isTcp(tcp) ? PeerAddress.ofUrl(tcp).host() : "localhost";
    }

    /** What follows the scheme: {@code host:port}, or the socket's path. */
    public static String path(String url) {
        return url.substring(url.indexOf(AFTER_SCHEME) + AFTER_SCHEME.length());
    }
}
