package dev.akkad.tools.cli.command.cluster;

import com.google.protobuf.Message;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberPromoteRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberRemoveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberUpdateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.tools.cli.command.keys.KeyCommands;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.print.SimplePrinter;
import dev.akkad.tools.session.Session;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** member add, remove, update, list, promote. */
public final class MemberCommands {
    private static final String BAD_ID = "bad member ID arg (%s), expecting ID in Hex";
    private static final Flag PEER_URLS = Flag.text("peer-urls", "", "comma separated peer URLs of the member");

    public static final Command<Session> MEMBER = Command.group(
            "member",
            "Membership related commands",
            List.of(
                    Command.<Session>of(
                                    "add",
                                    "<memberName> [options]",
                                    "Adds a member into the cluster",
                                    MemberCommands::add,
                                    PEER_URLS,
                                    Flag.bool("learner", "indicates if the new member is raft learner"))
                            .examples(
                                    "member add m4 --peer-urls=http://10.0.0.4:2380 --learner",
                                    "a member without a vote"),
                    Command.<Session>of(
                                    "remove",
                                    "<memberID or name>",
                                    "Removes a member from the cluster",
                                    MemberCommands::remove)
                            .examples("member remove 8e9e05c52164694d", "the member shuts down")
                            .or("re"), // unambiguous in etcdctl, which has no replace
                    ReplaceCommand.REPLACE,
                    Command.<Session>of(
                                    "update",
                                    "<memberID or name> [options]",
                                    "Updates a member in the cluster",
                                    MemberCommands::update,
                                    PEER_URLS)
                            .examples(
                                    "member update 8e9e05c52164694d --peer-urls=http://10.0.0.9:2380",
                                    "change its peer URL"),
                    Command.<Session>of(
                                    "list",
                                    "",
                                    "Lists all members in the cluster",
                                    MemberCommands::list,
                                    Flag.text("consistency", "l", "linearizable(l) or serializable(s)"))
                            .examples("member list -w table", "list all"),
                    Command.<Session>of(
                                    "promote",
                                    "<memberID or name>",
                                    "Promotes a non-voting member in the cluster",
                                    MemberCommands::promote)
                            .examples("member promote 8e9e05c52164694d", "make a learner a voter")));

    private MemberCommands() {}

    private static void add(Session session) throws Failure, InterruptedException {
        List<String> words = session.words();
        if (words.isEmpty()) {
            throw Failure.arguments("member name not provided");
        }
        if (words.size() > 1) {
            StringBuilder message = new StringBuilder("too many arguments");
            words.stream()
                    .filter(word -> word.toLowerCase(Locale.ROOT).startsWith("http"))
                    .forEach(word ->
                            message.append(", did you mean --peer-urls=").append(word));
            throw Failure.arguments(message.toString());
        }
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addAllPeerURLs(peerUrls(session))
                .setIsLearner(session.flags().isSet("learner"))
                .build();
        MemberAddResponse added = session.call(ClusterCalls.ADD, request);
        String change = added.getMember().getIsLearner() ? "added as learner to" : "added to";
        print(session, added.getMember().getID(), change, added.getHeader(), added);
        explain(session, words.get(0), added.getMember(), added.getMembersList());
    }

    static List<String> peerUrls(Session session) throws Failure {
        String urls = session.flags().text("peer-urls");
        if (urls.isEmpty()) {
            throw Failure.arguments("member peer urls not provided");
        }
        List<String> all = List.of(urls.split(",", -1));
        for (String url : all) {
            requirePeerUrl(url);
        }
        return all;
    }

    /** Rejects invalid URLs before sending, like etcd's client. */
    private static void requirePeerUrl(String url) throws Failure {
        int mark = url.indexOf("://");
        String scheme = mark < 0 ? "" : url.substring(0, mark);
        if (!List.of("http", "https", "unix", "unixs").contains(scheme)) {
            throw Failure.error("URL scheme must be http, https, unix, or unixs: " + url);
        }
        String place = url.substring(mark + 3);
        int slash = place.indexOf('/');
        String host = slash < 0 ? place : place.substring(0, slash);
        boolean isFile = scheme.startsWith("unix");
        if (!isFile && !host.matches(".*:\\d+")) {
            throw Failure.error("URL address does not have the form \"host:port\": " + url);
        }
        if (!isFile && slash >= 0) {
            throw Failure.error("URL must not contain a path: " + url);
        }
    }

    /** Prints the environment variables to start the new member with. */
    static void explain(Session session, String name, Member added, List<Member> members)
            throws Failure, InterruptedException {
        if (!(session.printer() instanceof SimplePrinter)) {
            return;
        }
        long id = added.getID();
        List<String> cluster = new ArrayList<>();
        for (Member member : members) {
            for (String url : member.getPeerURLsList()) {
                cluster.add((member.getID() == id ? name : member.getName()) + "=" + url);
            }
        }
        PrintStream out = session.io().out();
        out.println();
        out.println("ETCD_NAME=" + GoText.quote(name));
        out.println("ETCD_INITIAL_CLUSTER=" + GoText.quote(String.join(",", cluster)));
        out.println("ETCD_INITIAL_ADVERTISE_PEER_URLS=" + GoText.quote(String.join(",", added.getPeerURLsList())));
        out.println("ETCD_INITIAL_CLUSTER_STATE=\"existing\"");
    }

    private static void remove(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "member ID is not provided");
        long id = MemberArgument.resolve(session, BAD_ID);
        var removed = session.call(
                ClusterCalls.REMOVE, MemberRemoveRequest.newBuilder().setID(id).build());
        print(session, id, "removed from", removed.getHeader(), removed);
    }

    private static void update(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "member ID is not provided");
        if (MemberArgument.mayBeId(session.word(0))) {
            // etcdctl reports a malformed id, then missing URLs, and only then connects.
            var unused = peerUrls(session);
        }
        long id = MemberArgument.resolve(session, BAD_ID);
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(id)
                .addAllPeerURLs(peerUrls(session))
                .build();
        var updated = session.call(ClusterCalls.UPDATE, request);
        print(session, id, "updated in", updated.getHeader(), updated);
    }

    private static void promote(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "member ID is not provided");
        long id = MemberArgument.resolve(session, BAD_ID);
        var promoted = session.call(
                ClusterCalls.PROMOTE,
                MemberPromoteRequest.newBuilder().setID(id).build());
        print(session, id, "promoted in", promoted.getHeader(), promoted);
    }

    static void print(Session session, long id, String change, ResponseHeader header, Message response) throws Failure {
        String text =
                "Member " + GoText.padded16(id) + " " + change + " cluster " + GoText.padded16(header.getClusterId());
        session.printer().clusterChanged(text, response);
    }

    private static void list(Session session) throws Failure, InterruptedException {
        boolean isSerializable = KeyCommands.isSerializable(session.flags().text("consistency"));
        session.printer().memberList(members(session, !isSerializable));
    }

    public static MemberListResponse members(Session session, boolean isLinearizable)
            throws Failure, InterruptedException {
        return session.call(
                ClusterCalls.LIST,
                MemberListRequest.newBuilder().setLinearizable(isLinearizable).build());
    }
}
