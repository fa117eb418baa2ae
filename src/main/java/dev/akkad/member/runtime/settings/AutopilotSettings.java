package dev.akkad.member.runtime.settings;

import dev.akkad.member.runtime.supervision.ExitReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a member does by itself that an operator would otherwise do.
 *
 * @param enabled {@code --autopilot}
 * @param token a hash of {@code --initial-cluster-token}, which a joining member must share
 * @param founders the peer URLs of {@code --initial-cluster}, by name
 * @param noSpaceRetention the history that a compaction under NOSPACE keeps; 0 = there is no such compaction
 * @param leaderPriority a leader transfers to a voter with a higher one; independent of {@code enabled}
 * @param peerUrls this member's own, as its flags advertise them
 * @param grace how long a process must ask for a member's place before that member is removed
 * @param verifiesCertificates whether clients or peers must show one
 */
public record AutopilotSettings(
        boolean enabled,
        long token,
        Map<String, List<String>> founders,
        Duration noSpaceRetention,
        int leaderPriority,
        List<String> peerUrls,
        Duration grace,
        Optional<JoinSecret> secret,
        boolean verifiesCertificates) {
    public static final Duration GRACE = Duration.ofSeconds(10);
    public static final AutopilotSettings OFF =
            new AutopilotSettings(false, 0, Map.of(), Duration.ZERO, 0, List.of(), GRACE, Optional.empty(), false);

    /** The peer URLs by which others may know this member from their flags. */
    public List<String> urlsOf(String ownName) {
        return Stream.concat(peerUrls.stream(), founders.getOrDefault(ownName, List.of()).stream())
                .toList();
    }

    /** Why a member with damaged data ends: to be rebuilt, or else for the given reason. */
    public ExitReason onDamage(ExitReason otherwise) {
        return enabled ? ExitReason.DAMAGED : otherwise;
    }
}
