package dev.akkad.member.membership.join;

import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Carries a {@link JoinRequest} to whoever listens at its addressee's URLs. */
@FunctionalInterface
public interface JoinTransport {
    Duration PATIENCE = Duration.ofSeconds(5);

    /** Does not block. @param reply called once, on any thread; with nothing after {@link #PATIENCE} */
    void ask(JoinRequest request, Consumer<Optional<JoinAnswer>> reply);
}
