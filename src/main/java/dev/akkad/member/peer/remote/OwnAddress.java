package dev.akkad.member.peer.remote;

import dev.akkad.machine.request.MemberRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which peer address this member advertises. Artery drops messages for any other address, and the peers use the
 * one in the log. So the member starts with the address in its store and then follows each change that it applies. The
 * flags decide only for a member that is not in the log yet.
 *
 * <p>The address may have changed while the member was down. So if the flags name another, it asks its peers first.
 * Without an answer it starts at the stored address; if no peer is heard
 * there, it tries the one from the flags, and keeps alternating. Older entries that a restarted actor replays are
 * ignored.
 */
public final class OwnAddress {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddress.class);

    /** Longer than a busy machine needs for the first contact between members. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    /** Used when the listen port matches the other address and not the current one: the member has probably moved. */
    private static final Duration SILENCE_ELSEWHERE = Duration.ofSeconds(3);

    /** How long a start waits for the peers to confirm the address in the flags. */
    public static final Duration CONFIRMATION = Duration.ofSeconds(5);

    private final long memberId;
    private final List<String> peers;
    private volatile String peerUrl;
    /** The highest applied index at which the membership was reported; written by one guardian at a time. */
    private volatile long heardIndex;

    /** @param storedUrl the peer URL in the store at the start; "" = none */
    OwnAddress(long memberId, String storedUrl, String... peers) {
        this.memberId = memberId;
        this.peers = List.of(peers);
        this.peerUrl = storedUrl;
    }

    /** @param stored the peer URLs in the member's store, by member id */
    public static OwnAddress of(long memberId, Map<Long, List<String>> stored) {
        List<String> urls = new ArrayList<>();
        List<String> others = new ArrayList<>();
        stored.forEach((id, peerUrls) -> (id == memberId ? urls : others).addAll(peerUrls));
        return new OwnAddress(memberId, urls.isEmpty() ? "" : urls.get(0), others.toArray(String[]::new));
    }

    /** The settings with the URL at which the member is registered now, if it is. */
    public RemoteSettings registered(RemoteSettings settings) {
        return peerUrl.isEmpty() ? settings : settings.withUrl(peerUrl);
    }

    /** Who can tell whether the member has moved to the address in the flags; empty if that is not in question. */
    public List<String> peersToAsk(RemoteSettings flags, boolean isNamed) {
        return isNamed && flags.hasArtery() && !peerUrl.isEmpty() && !leadsTo(peerUrl, flags.advertise())
                ? peers
                : List.of();
    }

    /** Whether a peer's membership has this member at {@code address}. */
    public boolean isListedAt(PeerAddress address, List<MemberRecord> members) {
        return members.stream()
                .filter(member -> member.id() == memberId)
                .flatMap(member -> member.peerUrls().stream().limit(1))
                .anyMatch(url -> leadsTo(url, address));
    }

    private static boolean leadsTo(String url, PeerAddress address) {
        return PeerUrls.isTcp(url) && PeerAddress.ofUrl(url).equals(address);
    }

    /**
     * The settings to start with.
     *
     * @param flags the settings from the flags, without a fallback address
     * @param isNamed whether the flags set the address explicitly; a default is not used as a fallback
     */
    public RemoteSettings atStart(RemoteSettings flags, boolean isNamed) {
        PeerAddress stored =
                peerUrl.isEmpty() || !flags.hasArtery() ? null : usable(peerUrl).orElse(null);
        if (stored == null || stored.equals(flags.advertise())) {
            return flags;
        }
        if (isNamed) {
            LOG.warn(
                    "ignoring --initial-advertise-peer-urls {}: this member is registered at {};"
                            + " use member update to change that",
                    flags.advertise(),
                    stored);
        }
        return flags.withAdvertised(stored, isNamed ? flags.advertise() : null);
    }

    /** How long the member waits for any peer before it tries its other address. */
    public static Duration patience(RemoteSettings remote) {
        PeerAddress other = remote.otherwise();
        boolean isElsewhere = other != null
                && remote.listensOn(other.port())
                && !remote.listensOn(remote.advertise().port());
        return isElsewhere ? SILENCE_ELSEWHERE : SILENCE;
    }

    /**
     * The address to switch to, if the membership changed it. An unusable one is ignored: it stays in the log, and must
     * not stop the member at every start.
     */
    public Optional<PeerAddress> changedAddress(List<MemberRecord> members, long appliedIndex) {
        long heardBefore = heardIndex;
        heardIndex = Math.max(heardIndex, appliedIndex);
        String before = peerUrl;
        if (appliedIndex >= heardBefore) {
            members.stream()
                    .filter(info -> info.id() == memberId && !info.peerUrls().isEmpty())
                    .forEach(info -> peerUrl = info.peerUrls().get(0));
        }
        return before.isEmpty() || before.equals(peerUrl) ? Optional.empty() : usable(peerUrl);
    }

    private static Optional<PeerAddress> usable(String url) {
        if (PeerUrls.isUnix(url)) {
            return Optional.empty();
        }
        try {
            return Optional.of(PeerAddress.ofUrl(url));
        } catch (IllegalArgumentException e) {
            LOG.error("keeping the current peer address because the new one is invalid: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
