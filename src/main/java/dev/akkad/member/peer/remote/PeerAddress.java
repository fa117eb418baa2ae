package dev.akkad.member.peer.remote;

import static dev.akkad.base.Checks.require;

import akka.actor.Address;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address at which a member listens for its peers, taken from its peer URL.
 *
 * @param host as in the URL, IPv6 in brackets; compared as text, so all URLs must spell a member's host the same way
 * @param port 1..65535
 */
public record PeerAddress(String host, int port) {
    private static final Pattern URL = Pattern.compile("https?://(\\[[^]]*]|[^:@/?#\\[\\]]+):([0-9]{1,5})");
    private static final int PORT_MAX = 0xffff;

    public PeerAddress {
        require(PeerHost.isUsable(host), "host of a peer URL: %s (expected: a name or an address)", host);
        require(port > 0 && port <= PORT_MAX, "port of a peer URL: %d (expected: 1..65535)", port);
    }

    /** From {@code http://host:port} or {@code https://host:port}. */
    public static PeerAddress ofUrl(String peerUrl) {
        Matcher matcher = URL.matcher(peerUrl);
        require(matcher.matches(), "peer URL: %s (expected: http://host:port or https://host:port)", peerUrl);
        return new PeerAddress(matcher.group(1), Integer.parseInt(matcher.group(2)));
    }

    /** From {@code host:port}, the form in which frames carry their sender's address. */
    public static PeerAddress ofText(String hostAndPort) {
        int colon = hostAndPort.lastIndexOf(':');
        require(colon > 0, "address: %s (expected: host:port)", hostAndPort);
        return new PeerAddress(
                hostAndPort.substring(0, colon), Integer.parseInt(hostAndPort, colon + 1, hostAndPort.length(), 10));
    }

    public static PeerAddress of(Address address) {
        return new PeerAddress(
                PeerHost.ofAkka(address.host().get()), (Integer) address.port().get());
    }

    public Address toAkka() {
        return new Address("akka", RemoteConfig.SYSTEM, PeerHost.forAkka(host), port);
    }

    /** The path of a system actor at this address. It has no uid, so it reaches whichever incarnation is listening. */
    public String actor(String name) {
        return toAkka() + "/system/" + name;
    }

    /** {@code host:port}. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
