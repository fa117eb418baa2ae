package dev.akkad.member.remote;

import dev.akkad.machine.MachineStore;
import dev.akkad.machine.MemberRecord;
import dev.akkad.member.MemberInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
    private final List<PeerAddress> peers;
    private volatile String peerUrl;
    /** The highest applied index at which the membership was reported; written by one guardian at a time. */
    private volatile long heardIndex;

    /** @param storedUrl the peer URL in the store at the start; "" = none */
    OwnAddress(long memberId, String storedUrl, PeerAddress... peers) {
        this.memberId = memberId;
        this.peers = List.of(peers);
        this.peerUrl = storedUrl;
    }

    /** Reads the member's peer URL from its store. */
    public static OwnAddress of(long memberId, MachineStore store) {
        List<String> urls = new ArrayList<>();
        List<String> others = new ArrayList<>();
        store.scan(MachineStore.Bucket.MEMBERS, (key, value) -> {
            MemberRecord member = MemberRecord.decode(value);
            (member.id() == memberId ? urls : others).addAll(member.peerUrls());
            return true;
        });
        return new OwnAddress(
                memberId,
                urls.isEmpty() ? "" : urls.get(0),
                others.stream().filter(PeerUrls::isTcp).map(PeerAddress::ofUrl).toArray(PeerAddress[]::new));
    }

    /** Who can tell whether the member has moved to the address in the flags; empty if that is not in question. */
    public List<PeerAddress> peersToAsk(RemoteSettings flags, boolean isNamed) {
        return isNamed && !peerUrl.isEmpty() && !leadsTo(peerUrl, flags.advertise()) ? peers : List.of();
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
        PeerAddress stored = peerUrl.isEmpty() ? null : usable(peerUrl).orElse(null);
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
    public Optional<PeerAddress> changedAddress(List<MemberInfo> members, long appliedIndex) {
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
        try {
            return Optional.of(PeerAddress.ofUrl(url));
        } catch (IllegalArgumentException e) {
            LOG.error("keeping the current peer address because the new one is invalid: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
