package dev.akkad.tools.session;

import dev.akkad.machine.wire.pb.clientspb.ClientUsage;
import dev.akkad.machine.wire.pb.clientspb.TopResponse;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the clients that a standby would lock out by turning authentication on. */
public final class MissingUsers {
    /** How members name a client that has no certificate. */
    private static final Pattern ADDRESS =
            Pattern.compile("[\\d.]+|[\\p{XDigit}:]*:[\\p{XDigit}:.]*(%.*)?|unix|unknown");

    /** The takeover adds this user. */
    private static final String ROOT = "root";

    private MissingUsers() {}

    /** A sentence for the operator, who may know of clients that no member has seen. */
    public static String admitted(List<String> users) {
        return "the standby turns authentication on, and admits only these users: "
                + Stream.concat(Stream.of(ROOT), users.stream()).distinct().collect(Collectors.joining(", "));
    }

    /**
     * A sentence that says who would be refused; empty if nobody is known to be.
     *
     * @param reports the clients that members have seen lately; etcd reports none
     */
    public static Optional<String> of(List<String> users, List<TopResponse> reports) {
        List<String> missing = reports.stream()
                .flatMap(report -> report.getClientsList().stream())
                .map(ClientUsage::getName)
                .filter(name -> !name.equals(ROOT) && !users.contains(name))
                .filter(ADDRESS.asMatchPredicate().negate())
                .distinct()
                .sorted()
                .toList();
        String cause = "the standby has initial-auth and turns authentication on, but ";
        if (!missing.isEmpty()) {
            return Optional.of(cause + "these clients have no user: " + String.join(", ", missing));
        }
        return users.stream().allMatch(ROOT::equals)
                ? Optional.of(cause + "no client except root has a user")
                : Optional.empty();
    }
}
