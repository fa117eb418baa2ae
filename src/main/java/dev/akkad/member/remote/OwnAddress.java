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
 * Others reach this member at the address that the log says, so it takes that for its own: at the start what its store
 * says, and then each change that it hears of. What the flags say counts for a member that is in nobody's log yet.
 *
 * <p>It may have been moved while it was down, and the store is older than that: when nobody is heard at the address of
 * the store, the flags' is tried, and so on in turn. A rebuilt system hears the past again, and does not follow that.
 */
public final class OwnAddress {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddress.class);

    /** Longer than a busy machine needs for the first words between members. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    /** Where the flags name the port that it listens on, and the store another: most probably it was moved. */
    private static final Duration SILENCE_ELSEWHERE = Duration.ofSeconds(3);

    private final long memberId;
    private volatile String peerUrl;
    /** Up to where the log was applied when the members were last told; one guardian at a time writes it. */
    private volatile long heardIndex;

    /** @param storedUrl what the store says at the start, "" = nothing */
    OwnAddress(long memberId, String storedUrl) {
        this.memberId = memberId;
        this.peerUrl = storedUrl;
    }

    /** Of a member at its start. */
    public static OwnAddress of(long memberId, MachineStore store) {
        List<String> urls = new ArrayList<>();
        store.scan(MachineStore.Bucket.MEMBERS, (key, value) -> {
            MemberRecord member = MemberRecord.decode(value);
            if (member.id() == memberId) {
                urls.addAll(member.peerUrls());
            }
            return true;
        });
        return new OwnAddress(memberId, urls.isEmpty() ? "" : urls.get(0));
    }

    /**
     * Where the member is to be at its start.
     *
     * @param flags with the address that the flags name, and nothing for {@code otherwise}
     * @param isNamed whether they do: a default says nothing
     */
    public RemoteSettings atStart(RemoteSettings flags, boolean isNamed) {
        PeerAddress stored = peerUrl.isEmpty() ? null : usable(peerUrl).orElse(null);
        if (stored == null || stored.equals(flags.advertise())) {
            return flags;
        }
        if (isNamed) {
            LOG.warn(
                    "--initial-advertise-peer-urls says {}, but the members know this one at {}, which counts;"
                            + " to change it: member update",
                    flags.advertise(),
                    stored);
        }
        return flags.withAdvertised(stored, isNamed ? flags.advertise() : null);
    }

    /** How long nobody may be heard before the member tries its other address. */
    public static Duration patience(RemoteSettings remote) {
        PeerAddress other = remote.otherwise();
        boolean isElsewhere = other != null
                && other.port() == remote.bindPort()
                && remote.advertise().port() != remote.bindPort();
        return isElsewhere ? SILENCE_ELSEWHERE : SILENCE;
    }

    /**
     * The address that it is to take now. None for one that nobody can use: it is in the log for good, and must not end
     * the member at each start.
     */
    public Optional<PeerAddress> news(List<MemberInfo> members, long appliedIndex) {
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
            LOG.error("this member keeps its address, for it cannot have the one it was given: {}", e.getMessage());
            return Optional.empty();
        }
    }
}
