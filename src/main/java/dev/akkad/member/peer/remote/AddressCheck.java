package dev.akkad.member.peer.remote;

import dev.akkad.base.tls.Origins;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;

/**
 * Refuses a peer that connects from an address which its certificate does not name, as etcd does. A certificate for a
 * member's peer URL may come from any address, because a NAT, a proxy or a second interface changes that. Thread-safe.
 */
public final class AddressCheck {
    /** @param initialUrls of the initial cluster, which stand for the members' until those are known */
    public record Settings(boolean isOn, List<String> initialUrls) {
        public static final Settings OFF = new Settings(false, List.of());
    }

    private final Settings settings;
    private final String ownUrl;
    private final PeerRejections rejections;
    private final Map<Long, List<String>> urlsByMember = new ConcurrentHashMap<>();

    public AddressCheck(Settings settings, String ownUrl, PeerRejections rejections) {
        this.settings = settings;
        this.ownUrl = ownUrl;
        this.rejections = rejections;
    }

    /** Sets a member's registered URLs; none means that it is removed. */
    public void resolve(long memberId, List<String> peerUrls) {
        urlsByMember.put(memberId, peerUrls);
    }

    /** Whether this peer may come from any address. Does not block. */
    public boolean isExempt(SSLSession session) {
        return !settings.isOn()
                || memberUrls()
                        .filter(PeerUrls::isValid)
                        .anyMatch(url -> Origins.names(session, PeerUrls.serverName(url)));
    }

    private Stream<String> memberUrls() {
        Stream<String> peers = urlsByMember.isEmpty()
                ? settings.initialUrls().stream()
                : urlsByMember.values().stream().flatMap(List::stream);
        return Stream.concat(peers, Stream.of(ownUrl));
    }

    /** Whether the connection may go on; logs why not. Blocks while the certificate's names are looked up. */
    public boolean admits(SSLSession session, InetSocketAddress origin) {
        Optional<String> flaw = isExempt(session) ? Optional.empty() : Origins.flaw(session, origin.getAddress());
        flaw.ifPresent(reason -> rejections.onInbound(
                origin,
                new SSLException(reason + ", and it names no member's peer URL; add the member first, or set"
                        + " --peer-skip-client-san-verification")));
        return flaw.isEmpty();
    }
}
