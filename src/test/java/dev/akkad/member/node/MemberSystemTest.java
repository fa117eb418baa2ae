package dev.akkad.member.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Slow;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Deaths;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.server.config.ExitCode;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A member whose root fails. */
@Slow
final class MemberSystemTest {
    @Test
    void aGuardianFailureStopsTheMemberAndIsReported() {
        Deaths deaths = new Deaths();
        TestCluster cluster = TestCluster.create(Program.AKKAD, 1);
        ClusterMember member = cluster.member(0).decoratedBy(PortDecorator.of(deaths.of(0)));
        cluster.startAll();

        var unused = deaths.at("guardian", Object.class);
        deaths.poke("guardian");

        assertThat(member.awaitEnd(Duration.ofSeconds(60))).isEqualTo(ExitCode.INTERNAL);
    }
}
