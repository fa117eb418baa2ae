package dev.akkad.tools.follow;

import dev.akkad.base.EnumNames;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What is checked before a cut-over, by the names that {@code --ignore-check} takes. */
enum Check {
    ENDPOINTS,
    STATE,
    DATA,
    FENCE,
    FRONTS,
    CERTIFICATES,
    CLIENTS,
    DISCOVERY,
    MAX_TXN_OPS,
    MAX_REQUEST_BYTES,
    QUOTA,
    COMPACTION,
    LEASES,
    USERS,
    TOKENS;

    static Set<Check> ignoredBy(Values flags) throws Failure {
        Set<Check> ignored = flags.isSet("insecure-fence") ? EnumSet.of(FENCE) : EnumSet.noneOf(Check.class);
        try {
            flags.list("ignore-check").forEach(name -> ignored.add(EnumNames.named(Check.class, name, "a check")));
        } catch (IllegalArgumentException e) {
            throw Failure.arguments(
                    "--ignore-check: " + e.getMessage() + "; there are " + names(List.of(values()), ", "));
        }
        return ignored;
    }

    static String names(Collection<Check> checks, String separator) {
        return checks.stream().map(EnumNames::of).collect(Collectors.joining(separator));
    }
}
