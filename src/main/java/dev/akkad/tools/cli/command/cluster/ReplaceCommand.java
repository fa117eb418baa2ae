package dev.akkad.tools.cli.command.cluster;

import dev.akkad.base.input.GoText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListResponse;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** member replace: finds out what to replace, or what an earlier run has begun, and runs a {@link Replacer}. */
final class ReplaceCommand {
    static final Command<Session> REPLACE = Command.<Session>of(
                    "replace",
                    "<memberID or name> [options]",
                    "Replaces a stopped member by an empty one; resumes if run again",
                    ReplaceCommand::run,
                    Flag.text("peer-urls", "", "comma separated peer URLs of the new member (default: the old one's)"),
                    Flag.text(
                            "state-file", "", "exists until the replacement is complete (default: replace-NAME.state)"),
                    Flag.duration("timeout", "1h", "how long to wait in all; 0 = no limit"))
            .examples("member replace m3", "remove m3, add a learner, and promote it when it has caught up");

    private ReplaceCommand() {}

    private static void run(Session session) throws Failure, InterruptedException, IOException {
        session.requireWords(1, "member replace needs one member name or ID");
        String word = session.word(0);
        List<String> urls = session.flags().text("peer-urls").isEmpty() ? List.of() : MemberCommands.peerUrls(session);
        Duration timeout = session.flags().duration("timeout");
        if (timeout.isNegative()) {
            throw Failure.arguments("--timeout must not be negative");
        }
        String given = session.flags().text("state-file");
        Path file = TypedPaths.of(given.isEmpty() ? "replace-" + word.replaceAll("[^\\w.-]", "_") + ".state" : given);
        Optional<ReplaceState> saved = ReplaceState.read(file);
        MemberListResponse cluster = members(session);
        ReplaceState state = saved.isPresent() ? resume(session, saved.get(), file, cluster) : begin(word, cluster);
        if (!urls.isEmpty() && !urls.equals(state.peerUrls())) {
            state = move(state, urls, cluster.getMembersList());
        }
        new Replacer(session, state, file, timeout.isZero() ? Deadline.NEVER : Deadline.after(timeout)).run();
        Files.deleteIfExists(file);
    }

    /** Tries each endpoint: one may be the new member, which refuses the call or is still starting. */
    private static MemberListResponse members(Session session) throws Failure, InterruptedException {
        for (int left = session.client().settings().addresses().size() - 1; ; left--) {
            try {
                return session.client().call(ClusterCalls.LIST, Replacer.LIST, session.deadline());
            } catch (RpcException e) {
                if (!Replacer.mayPass(e) || !e.tried().isEmpty()) {
                    throw Session.failure(Failure.ERROR, e);
                } else if (left <= 0) {
                    throw Failure.error("no majority of the members answers: " + e.getMessage());
                }
                session.client().failOver(Deadline.NEVER);
            }
        }
    }

    private static ReplaceState begin(String word, MemberListResponse cluster) throws Failure {
        List<Member> members = cluster.getMembersList();
        long id = MemberArgument.idOrNamed(asId(word), word, members);
        Member old = members.stream()
                .filter(member -> member.getID() == id)
                .findFirst()
                .orElseThrow(() -> Failure.arguments("no member is named " + GoText.quote(word))
                        .withHint("akkadctl: to resume a replacement, give its --state-file"));
        if (old.getName().isEmpty()) {
            throw Failure.error("member " + word + " has never started; start or remove it");
        }
        return new ReplaceState(
                cluster.getHeader().getClusterId(), id, !old.getIsLearner(), old.getPeerURLsList(), old.getName());
    }

    private static ReplaceState resume(Session session, ReplaceState saved, Path file, MemberListResponse cluster)
            throws Failure, InterruptedException {
        boolean isSameMember = saved.name().equals(session.word(0)) || saved.oldId() == asId(session.word(0));
        Optional<Member> successor = saved.successor(cluster.getMembersList());
        boolean isNameTaken = successor.isEmpty()
                && saved.old(cluster.getMembersList()).isEmpty()
                && MemberArgument.named(saved.name(), cluster.getMembersList()).isPresent();
        if (!isSameMember
                || isNameTaken
                || saved.clusterId() != cluster.getHeader().getClusterId()) {
            throw Failure.error(file + " belongs to another replacement; delete it, or set --state-file");
        }
        if (successor.isPresent()
                && !successor.get().getIsLearner()
                && !new MemberChecks(session).answers(successor.get())) {
            throw Failure.error(
                    "%s was replaced, and is down again; to replace it anew, delete %s".formatted(saved.name(), file));
        }
        return saved;
    }

    private static ReplaceState move(ReplaceState state, List<String> urls, List<Member> members) throws Failure {
        if (state.successor(members).isPresent()) {
            throw Failure.arguments("the new member was already added at " + String.join(",", state.peerUrls()));
        } else if (state.at(urls).successor(members).isPresent()) {
            throw Failure.arguments("another member has these --peer-urls");
        }
        return state.at(urls);
    }

    /** 0, which no member has, if the word is no id. */
    private static long asId(String word) {
        return MemberArgument.mayBeId(word) ? Long.parseUnsignedLong(word, 16) : 0;
    }
}
