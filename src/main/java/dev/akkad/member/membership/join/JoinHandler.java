package dev.akkad.member.membership.join;

import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinRequest;
import java.util.function.Consumer;

/** Answers the {@link JoinRequest}s that reach a peer port. Called on any thread. */
@FunctionalInterface
public interface JoinHandler {
    JoinHandler STARTING = (request, isCertified, reply) -> reply.accept(JoinAnswer.undecided("it is starting"));

    /** @param isCertified whether the asker has shown a certificate of the peers' authority for its peer URLs */
    void handle(JoinRequest request, boolean isCertified, Consumer<JoinAnswer> reply);
}
