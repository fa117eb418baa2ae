package dev.akkad.member;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * What a member does by itself that an operator would otherwise do.
 *
 * @param enabled {@code --autopilot}
 * @param token a hash of {@code --initial-cluster-token}, which a joining member must share
 * @param founders the peer URLs of {@code --initial-cluster}, by name
 * @param noSpaceRetention the history that a compaction under NOSPACE keeps; 0 = there is no such compaction
 * @param leaderPriority a leader transfers to a voter with a higher one; independent of {@code enabled}
 */
public record AutopilotSettings(
        boolean enabled,
        long token,
        Map<String, List<String>> founders,
        Duration noSpaceRetention,
        int leaderPriority) {
    public static final AutopilotSettings OFF = new AutopilotSettings(false, 0, Map.of(), Duration.ZERO, 0);

    /** Why a member with damaged data ends: to be rebuilt, or else for the given reason. */
    public ExitReason onDamage(ExitReason otherwise) {
        return enabled ? ExitReason.DAMAGED : otherwise;
    }
}
