package dev.akkad.member;

import dev.akkad.machine.Downgrade;
import dev.akkad.machine.Protocol;
import dev.akkad.machine.Request.SetClusterVersion;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the log is to say about the members as a whole: version and protocol of the lowest of them. As in etcd, only a
 * downgrade that somebody asked for lowers the version, and a cluster that is founded while a member is away begins
 * with the lowest version there is.
 */
public final class ClusterVersion {
    static final String LOWEST = "3.0.0";

    private ClusterVersion() {}

    /**
     * The next entry, if one is due.
     *
     * @param version as the log has it, such as {@code 3.7.0}; empty = none yet
     * @param protocol as the log has it
     * @param lowest what all members speak, empty while one of them has not told
     * @param waited whether they had time enough to tell
     */
    public static Optional<SetClusterVersion> next(
            String version,
            Protocol protocol,
            @Nullable Downgrade downgrade,
            Optional<Protocol> lowest,
            boolean waited) {
        if (lowest.isEmpty()) {
            return version.isEmpty() && waited ? Optional.of(new SetClusterVersion(LOWEST)) : Optional.empty();
        }
        if (downgrade != null && downgrade.enabled()) {
            // Older members are to come: nothing may begin that they cannot read.
            return version.equals(downgrade.targetVersion())
                    ? Optional.empty()
                    : Optional.of(new SetClusterVersion(downgrade.targetVersion(), protocol));
        }
        String spoken = lowest.get().clusterVersion();
        String next = isLower(version, spoken) ? spoken : version;
        return next.equals(version) && protocol.includes(lowest.get())
                ? Optional.empty()
                : Optional.of(new SetClusterVersion(next, lowest.get()));
    }

    private static boolean isLower(String version, String other) {
        return version.isEmpty() || Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
