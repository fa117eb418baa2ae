package dev.akkad.sim.workload;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.member.client.MemberAccess;
import dev.akkad.member.client.Reply;

/** One call of a client to a member. */
@FunctionalInterface
public interface Question {
    void ask(MemberAccess member, Reply<Outcome> reply);

    /** A read or a write. */
    record Submit(Request request) implements Question {
        @Override
        public void ask(MemberAccess member, Reply<Outcome> reply) {
            member.submit(request, reply);
        }
    }
}
