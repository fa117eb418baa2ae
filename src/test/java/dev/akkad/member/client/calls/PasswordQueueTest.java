package dev.akkad.member.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.Reply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PasswordQueueTest {
    private static final Outcome REFUSED = new Outcome.Refused(EtcdError.TOO_MANY_REQUESTS);

    private final List<Runnable> turns = new ArrayList<>();
    private final List<String> hashed = new ArrayList<>();
    private final List<String> answered = new ArrayList<>();
    private final List<Outcome> refusals = new ArrayList<>();
    private PasswordQueue queue = new PasswordQueue(4, turns::add, MemberContexts.STANDING);

    private void add(String password, Reply<Outcome> reply) {
        queue.add(
                "user",
                password,
                reply,
                () -> {
                    hashed.add(password);
                    return Bytes.utf8(password);
                },
                result -> answered.add(password + result.utf8()));
    }

    private void run() {
        while (!turns.isEmpty()) {
            turns.remove(0).run();
        }
    }

    @Test
    void equalPasswordsThatWaitTogetherAreCheckedOnce() {
        List.of("a", "b", "a", "a").forEach(password -> add(password, refusals::add));
        run();
        assertThat(hashed).containsExactly("a", "b");
        assertThat(answered).containsExactly("aa", "aa", "aa", "bb");

        add("a", refusals::add);
        run();
        assertThat(hashed).as("nothing is remembered").containsExactly("a", "b", "a");
        assertThat(refusals).isEmpty();
    }

    @Test
    void beyondTheLimitWorkIsRefusedAtOnce() {
        List.of("a", "b", "c", "d", "e").forEach(password -> add(password, refusals::add));
        assertThat(refusals).containsExactly(REFUSED);

        turns.remove(0).run();
        add("f", refusals::add);
        run();
        assertThat(answered).hasSize(5);
        assertThat(refusals).hasSize(1);
    }

    @Test
    void aCallerWhoHasGoneCostsNoCheckAndFailsNobodyElse() {
        Reply<Outcome> gone = new Reply<>() {
            @Override
            public void complete(Outcome outcome) {
                refusals.add(outcome);
            }

            @Override
            public boolean isWanted() {
                return false;
            }
        };
        add("a", gone);
        add("b", gone);
        add("b", refusals::add);
        run();

        assertThat(hashed).containsExactly("b");
        assertThat(answered).containsExactly("bb");
        assertThat(refusals).hasSize(2);
    }

    @Test
    void aGuessAmongManyPaysForItsOwnCheck() {
        queue = new PasswordQueue(100, turns::add, MemberContexts.STANDING);
        List.of("real", "a", "b", "c", "d", "real").forEach(password -> add(password, refusals::add));
        run();

        assertThat(hashed).containsExactly("real", "a", "b", "c", "d", "real");
    }
}
