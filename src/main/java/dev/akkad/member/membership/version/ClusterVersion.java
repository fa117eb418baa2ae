package dev.akkad.member.membership.version;

import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request.SetClusterVersion;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides the cluster version and protocol to record in the log: those of the oldest member. As in etcd, only a
 * requested downgrade lowers the version, and a cluster founded while a member is down starts at the lowest version.
 */
public final class ClusterVersion {
    static final String LOWEST = "3.0.0";

    private ClusterVersion() {}

    /**
     * The next entry to propose, if one is due.
     *
     * @param version currently in the log, such as {@code 3.7.0}; empty = none yet
     * @param protocol currently in the log
     * @param lowest the protocol that all members support; empty until each has announced one
     * @param waited whether the members have had enough time to announce it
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
            // Older members are about to join, so enable nothing that they cannot read.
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
