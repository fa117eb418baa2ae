package dev.akkad.base.net.http;

import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Tells a foreign web page from a server's own clients. A browser names the page in {@code Origin}. A page whose name
 * was rebound to this server has an origin that equals the request's host, so that host must be the server's too.
 */
public final class OriginRule {
    private static final String ANY = "*";
    private static final Pattern ORIGIN = Pattern.compile("(?:http|ws)(s?)://(.+)");

    private final Set<String> listed;
    private final Set<String> names;
    private final BiPredicate<SSLSession, String> isCertified;

    /**
     * @param listed the origins that may always ask; {@code *} = all
     * @param names the server's host names; {@code *} names none, as it is the default of {@code --host-whitelist}
     * @param isCertified whether the server's certificate in that session names that host
     */
    public OriginRule(
            Collection<String> listed, Collection<String> names, BiPredicate<SSLSession, String> isCertified) {
        this.isCertified = isCertified;
        this.listed = listed.stream().map(OriginRule::lower).collect(Collectors.toUnmodifiableSet());
        this.names = names.stream()
                .map(OriginRule::lower)
                .filter(name -> !name.equals(ANY))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the request names no origin, a listed one, or this server. */
    public boolean admits(RequestHead request) {
        String origin = request.header("Origin");
        return origin == null || sharedWith(request) != null || (isHost(origin, request) && isOwnHost(request));
    }

    /** The value for {@code Access-Control-Allow-Origin}; null if no other site may read the response. */
    public @Nullable String sharedWith(RequestHead request) {
        if (listed.contains(ANY)) {
            return ANY;
        }
        String origin = request.header("Origin");
        return origin != null && listed.contains(lower(origin)) ? origin : null;
    }

    /** Whether the request's host is one that no other site can have rebound to this server. */
    public boolean isOwnHost(RequestHead request) {
        String host = lower(request.host());
        SSLSession tls = request.tls();
        return request.hasLiteralHost() || names.contains(host) || (tls != null && isCertified.test(tls, host));
    }

    /** The scheme need not be the connection's, because a proxy may have ended the TLS. */
    private static boolean isHost(String origin, RequestHead request) {
        Matcher parts = ORIGIN.matcher(lower(origin));
        String host = request.header("Host");
        if (host == null || !parts.matches()) {
            return false;
        }
        String usualPort = parts.group(1).isEmpty() ? ":80" : ":443";
        return without(usualPort, parts.group(2)).equals(without(usualPort, lower(host)));
    }

    private static String without(String port, String authority) {
        return authority.endsWith(port) ? authority.substring(0, authority.length() - port.length()) : authority;
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
