package dev.akkad.member.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.auth.Credentials;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class AuthenticatorTest {
    @Test
    void passwordChecksBeyondTheQueueLimitAreRefusedAtOnce() {
        MemberContext member = MemberContexts.of(1, new ArrayList<>());
        List<Runnable> waiting = new ArrayList<>();
        List<Outcome> answers = new ArrayList<>();
        Authenticator passwords =
                new Authenticator(new MemberNode(member), member.identities(), new SplittableRandom(1), waiting::add);

        for (int i = 0; i < 65; i++) {
            passwords.changePassword(Credentials.NOBODY, "u", "p", answers::add);
        }
        assertThat(waiting).hasSize(64);
        assertThat(answers).containsExactly(new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS));

        waiting.remove(0).run();
        passwords.changePassword(Credentials.NOBODY, "u", "p", answers::add);
        assertThat(waiting).hasSize(64);
    }
}
