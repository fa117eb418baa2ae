package dev.akkad.member.remote;

import java.util.List;

/** Peer URLs: {@code http://host:port}, {@code unix://path}, and both with TLS. */
public final class PeerUrls {
    private static final int URLS_MAX = 16;
    private static final String AFTER_SCHEME = "://";

    private PeerUrls() {}

    /**
     * Whether a member can have these URLs. Checked before the proposal, because a URL in the log stays there. The
     * first must be a TCP address, by which the Akka Cluster and members of former releases know the member.
     */
    public static boolean areValid(List<String> urls) {
        return !urls.isEmpty()
                && urls.size() <= URLS_MAX
                && isTcp(urls.get(0))
                && urls.stream().allMatch(PeerUrls::isValid);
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

    /** What follows the scheme: {@code host:port}, or the socket's path. */
    public static String path(String url) {
        return url.substring(url.indexOf(AFTER_SCHEME) + AFTER_SCHEME.length());
    }
}
