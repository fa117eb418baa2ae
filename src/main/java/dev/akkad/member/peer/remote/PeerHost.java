package dev.akkad.member.peer.remote;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/**
 * Validates the hosts of peer URLs and maps them to names that Akka accepts.
 *
 * <p>Akka parses actor addresses as {@link URI}s, which reject common host names such as a container's {@code db_1}.
 * Such a host gets an alias inside Akka, which {@link PeerNameResolver} translates back when it connects. The log,
 * frames and certificates use the real host.
 */
final class PeerHost {
    /** Labels of letters, digits, hyphens and underscores. A numeric last label would be an IPv4 address. */
    private static final Pattern NAME =
            Pattern.compile("(?!.*(?:^|\\.)[0-9]+\\.?$)[A-Za-z0-9_-]{1,63}(?:\\.[A-Za-z0-9_-]{1,63})*\\.?");

    private static final int LENGTH_MAX = 253;
    private static final String ALIAS = "akkad-name--";

    private PeerHost() {}

    /** Whether it is a valid host name or IP address; IPv6 must be in brackets. */
    static boolean isUsable(String host) {
        return host.length() <= LENGTH_MAX
                && (isHostOfUri(host) || NAME.matcher(host).matches());
    }

    private static boolean isHostOfUri(String host) {
        try {
            return host.equals(new URI("akka://x@" + host + ":1").getHost());
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** The host to use in an Akka address: the host itself if Akka accepts it, otherwise its alias. */
    static String forAkka(String host) {
        return isHostOfUri(host) && !host.startsWith(ALIAS) ? host : alias(host);
    }

    /** One label, which neither begins nor ends with a hyphen. */
    static String alias(String host) {
        return ALIAS + host.replace("-", "-h").replace("_", "-u").replace(".", "-d");
    }

    /** The inverse of {@link #forAkka}. */
    static String ofAkka(String host) {
        return host.startsWith(ALIAS)
                ? host.substring(ALIAS.length())
                        .replace("-d", ".")
                        .replace("-u", "_")
                        .replace("-h", "-")
                : host;
    }
}
