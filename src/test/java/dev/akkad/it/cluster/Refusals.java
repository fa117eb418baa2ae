package dev.akkad.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.server.flags.ExitCode;
import java.util.regex.Pattern;

/** Reads the refusal of a restore, a forcing or a recovery. */
public final class Refusals {
    private static final Pattern CONFIRMATION = Pattern.compile("confirm-recovery[=: ]+(yes-\\p{XDigit}+)");

    private Refusals() {}

    /** The member must exit without having served. Returns the flag that confirms what it has seen. */
    public static String await(ClusterMember member, String... seen) {
        assertThat(member.awaitEnd(TestPair.LIMIT)).isEqualTo(ExitCode.STARTUP);
        assertThat(member.log()).contains(seen).doesNotContain("ready to serve client requests");
        return flagIn(member.log());
    }

    public static String flagIn(String refusal) {
        assertThat(refusal).containsPattern(CONFIRMATION);
        return "--confirm-recovery="
                + CONFIRMATION
                        .matcher(refusal)
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
    }
}
