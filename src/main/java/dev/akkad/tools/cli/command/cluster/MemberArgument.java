package dev.akkad.tools.cli.command.cluster;

import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.util.List;
import java.util.Optional;

/** Resolves an argument that is a member's id or name. A name such as {@code e1} is valid hex too; an id wins. */
final class MemberArgument {
    private MemberArgument() {}

    /** @param wording etcdctl's error for a malformed id, with {@code %s} for the cause */
    static long resolve(Session session, String wording) throws Failure, InterruptedException {
        String word = session.word(0);
        long id;
        try {
            id = GoParse.hex(word);
        } catch (IllegalArgumentException e) {
            return lookUp(session, word, Failure.arguments(wording.replace("%s", String.valueOf(e.getMessage()))));
        }
        return idOrNamed(id, word, localMembers(session));
    }

    static boolean mayBeId(String word) {
        return word.matches("\\p{XDigit}{1,16}");
    }

    /** Unless the name is found, fails as etcdctl does, whatever the state of the server. */
    private static long lookUp(Session session, String name, Failure malformed) throws Failure, InterruptedException {
        List<Member> members;
        try {
            members = MemberCommands.members(session, true).getMembersList();
        } catch (Failure e) {
            throw malformed.withHint("akkadctl: cannot look up the name " + GoText.quote(name) + ": " + e.text());
        }
        return named(name, members)
                .orElseThrow(() -> malformed.withHint("akkadctl: no member is named " + GoText.quote(name)));
    }

    /** Needs no majority, and is empty if the server refuses: an id must work without the list. */
    private static List<Member> localMembers(Session session) throws Failure, InterruptedException {
        try {
            return session.client()
                    .call(ClusterCalls.LIST, MemberListRequest.getDefaultInstance(), session.deadline())
                    .getMembersList();
        } catch (RpcException e) {
            if (e.isUnconnected()) {
                throw Session.failure(Failure.ERROR, e);
            }
            return List.of();
        }
    }

    static long idOrNamed(long id, String name, List<Member> members) throws Failure {
        return members.stream().anyMatch(member -> member.getID() == id)
                ? id
                : named(name, members).orElse(id);
    }

    static Optional<Long> named(String name, List<Member> members) throws Failure {
        // A member that has not started has the empty name, which is also what an unset shell variable gives.
        List<Long> ids = members.stream()
                .filter(member -> !name.isEmpty() && member.getName().equals(name))
                .map(Member::getID)
                .toList();
        if (ids.size() > 1) {
            throw Failure.arguments("several members are named " + GoText.quote(name) + "; use an ID: "
                    + String.join(", ", ids.stream().map(id -> GoText.hex(id)).toList()));
        }
        return ids.stream().findFirst();
    }
}
