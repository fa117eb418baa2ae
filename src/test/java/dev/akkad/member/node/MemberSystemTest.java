package dev.akkad.member.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.it.cluster.SingleMember;
import dev.akkad.member.protocol.GuardianCommand;
import dev.akkad.member.supervision.ActorKind;
import dev.akkad.server.config.ExitCode;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A member whose root fails. */
@ExtendWith(Quiet.class)
@Slow
final class MemberSystemTest {
    /** A failure that no guardian can handle. */
    private static final ActorKind NOBODY = null;

    @Test
    void aGuardianFailureStopsTheMemberAndIsReported() throws Exception {
        try (SingleMember member = SingleMember.akkadHere()) {
            var guardian = member.here().system().actors();

            guardian.tell(new GuardianCommand.Kill(NOBODY));

            assertThat(member.here().termination().toCompletableFuture().get(60, TimeUnit.SECONDS))
                    .isEqualTo(ExitCode.INTERNAL);
        }
    }
}
