package dev.akkad.tools.follow;

import dev.akkad.base.Shell;
import dev.akkad.base.input.FileText;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.Response.Standby;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.AdviceCommands;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hints of {@code follow}, as whole commands. It first asks which cluster has the newest writes, and no command
 * that it advises deletes or overwrites anything.
 */
final class Advice {
    private final AdviceCommands commands;
    private final ClientSettings source;
    private final ClientSettings target;

    Advice(Session session, ClientSettings source, ClientSettings target) {
        this.commands = new AdviceCommands(session);
        this.source = source;
        this.target = target;
    }

    /** This command with other flags. */
    String follow(String... flags) {
        List<String> arguments = new ArrayList<>(List.of("follow", String.join(",", texts(target))));
        arguments.addAll(List.of(flags));
        return line(commands.withDestination(texts(source), arguments));
    }

    private static List<String> texts(ClientSettings settings) {
        return settings.addresses().stream().map(Address::text).toList();
    }

    private static String line(List<String> words) {
        return "\n  " + String.join(" ", words);
    }

    /** For a source that is fenced while its target cannot say how the cut-over ended. */
    String ifTargetIsLost(Cluster fenced) {
        return "akkadctl: if the target of that cut-over can be started again, do so, and run --abort against it."
                + " Only if it is lost for good, with any writes that it has taken since, let the source serve again:"
                + (fenced.hasStandbyState() ? promoteSource() : follow("--unfence"));
    }

    String promoteSource() {
        return line(commands.words(texts(source), List.of("standby", "promote", "--force", "--unfence")));
    }

    private String fence() {
        return "akkadctl: keep the target, and its clients on it; this stops the writes at the source:"
                + follow("--fence");
    }

    /** Names the flags of the cluster that refused the login. */
    static Failure ofLogin(Failure failure, RpcException cause) {
        boolean isTarget = cause.cluster().equals("target");
        return failure.withHint("akkadctl: this command needs the root role"
                + (isTarget
                        ? ". Until users are copied, the target has the passwords of its snapshot: pass one with"
                                + " --dest-user, and the source's is used from then on"
                        : ""));
    }

    /** Adds a hint to a failure of the two clusters, if its cause has one. */
    Failure complete(Failure failure, Context context) throws InterruptedException {
        try {
            if (failure.getCause() instanceof Target.Stranded) {
                return failure.withHint(forStrandedTarget(context));
            }
            if (failure.getCause() instanceof Refusal refusal) {
                return switch (refusal.kind()) {
                    case NOT_A_STANDBY -> failure.withHint(forStrandedTarget(context));
                    case SUPERSEDED -> failure.withHint(fence());
                    case BOTH_SERVE -> failure.withHint(forTwoThatServe(context));
                    case TARGET_LOST -> failure.withHint(ifTargetIsLost(context.source()));
                    case OTHER -> failure;
                };
            }
            return failure;
        } catch (RpcException | Refusal e) {
            return failure.withHint(
                    "akkadctl: keep both clusters' data; which has the newest writes is unknown: " + FileText.of(e));
        }
    }

    private String forTwoThatServe(Context context) throws RpcException, Refusal, InterruptedException {
        long from = new ClusterParty(context.source()).status().revision();
        long to = new ClusterParty(context.target()).status().revision();
        return "akkadctl: each may have writes that the other lacks. Save both:"
                + save(context.source(), "source-" + from + ".db") + save(context.target(), "target-" + to + ".db")
                + "\nIf the clients belong on the source, stop the target."
                + " If they belong on the target, fence the source:"
                + follow("--fence", "--force");
    }

    private String forStrandedTarget(Context context) throws RpcException, Refusal, InterruptedException {
        ClusterParty from = new ClusterParty(context.source());
        // The target first, so that it is never ahead only because it was asked later.
        Standby to = new ClusterParty(context.target()).status();
        long revision = from.status().revision();
        boolean serves = context.target().hasStandbyState() && to.state().isServing();
        if (!from.takesWrites() || serves && to.state().id() != 0) {
            return "akkadctl: the source is no longer the one cluster that takes writes. Keep both clusters, and save"
                    + " the source's data to find the difference:"
                    + save(context.source(), "source-" + revision + ".db");
        }
        if (to.revision() > revision || serves && !isContainedInSource(context, to)) {
            return "akkadctl: the target, at revision %d, may have the only copy of writes".formatted(to.revision())
                    + " that the source, at revision " + revision
                    + ", lacks. Save them, and decide which cluster to keep:"
                    + save(context.target(), "target-" + to.revision() + ".db");
        }
        return seed(context, "seed-" + revision);
    }

    private static boolean isContainedInSource(Context context, Standby to) throws RpcException, InterruptedException {
        try {
            return to.revision() == Keyspace.EMPTY_REVISION
                    || Continuation.check(context.source(), context.target()) > 0;
        } catch (Failure | IOException e) {
            return false;
        }
    }

    private String save(Cluster cluster, String file) throws RpcException, InterruptedException {
        try (Roster roster = Roster.of(cluster)) {
            List<String> voter = roster.voters().stream()
                    .limit(1)
                    .map(node -> node.address().text())
                    .toList();
            List<String> arguments = List.of("snapshot", "save", file);
            return line(
                    cluster.role().equals("target")
                            ? commands.atDestination(voter, arguments)
                            : commands.words(voter, arguments));
        }
    }

    /** A source that was restored from an old backup looks the same, so the target's directories must stay. */
    private String seed(Context context, String name) throws RpcException, InterruptedException {
        List<Member> members = context.target().startedMembers().stream()
                .filter(member -> !member.getIsLearner())
                .toList();
        String cluster = members.stream()
                .flatMap(member -> member.getPeerURLsList().stream().map(url -> member.getName() + "=" + url))
                .collect(Collectors.joining(","));
        boolean isAkkad = context.target().hasStandbyState();
        StringBuilder hint = new StringBuilder("akkadctl: the source takes the writes, and is ahead of the target."
                + " To seed the target again, save a snapshot, and restore it on each member's host:"
                + save(context.source(), name + ".db"));
        String file = isAkkad ? name + ".db" : convertForOlderEtcd(context.target(), name, hint);
        for (Member member : members) {
            hint.append(line(Stream.of(
                            isAkkad ? "akkadutl" : "etcdutl",
                            "snapshot",
                            "restore",
                            file,
                            isAkkad ? "--standby" : "",
                            "--name=" + member.getName(),
                            "--data-dir=" + member.getName() + "-" + name,
                            "--initial-advertise-peer-urls=" + String.join(",", member.getPeerURLsList()),
                            "--initial-cluster=" + cluster,
                            "--initial-cluster-token=" + name)
                    .filter(word -> !word.isEmpty())
                    .map(Shell::quote)
                    .toList()));
        }
        return hint + "\nThen stop the target, "
                + (isAkkad
                        ? "start each member on its new directory, and follow again."
                        : "follow again, and only then start each member on its new directory.")
                + " If the source was wiped or restored, keep the old directories: they have the writes that it lost.";
    }

    /** Adds the commands that it takes, and returns the file to restore. */
    private static String convertForOlderEtcd(Cluster etcd, String name, StringBuilder hint)
            throws RpcException, InterruptedException {
        String version = etcd.call(Rpcs.MaintenanceCalls.STATUS, StatusRequest.newBuilder())
                .getVersion()
                .replaceFirst("^(\\d+\\.\\d+).*", "$1");
        if (!List.of("3.5", "3.6").contains(version)) {
            return name + ".db";
        }
        String file = name + "-" + version + ".db";
        hint.append(line(List.of("akkadutl snapshot restore", name + ".db", "--data-dir=" + name, "--bump-revision=0")))
                .append(line(List.of("akkadutl snapshot save", name, file, "--cluster-version=" + version)));
        return file;
    }
}
