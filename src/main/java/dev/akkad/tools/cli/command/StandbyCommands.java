package dev.akkad.tools.cli.command;

import dev.akkad.machine.wire.pb.clientspb.TopRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.machine.wire.pb.standbypb.StandbyStatus;
import dev.akkad.machine.wire.pb.standbypb.Transition;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.client.Rpcs.ClientCalls;
import dev.akkad.tools.client.Rpcs.StandbyCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.session.DestinationFlags;
import dev.akkad.tools.session.LazyAction;
import dev.akkad.tools.session.MissingUsers;
import dev.akkad.tools.session.Session;
import java.util.List;
import java.util.Optional;

/** {@code standby}, and the declaration of {@code follow}, whose action needs the whole class path. */
final class StandbyCommands {
    static final Command<Session> FOLLOW = Command.<Session>of(
                    "follow",
                    "<target endpoints>",
                    "Keeps a restored cluster equal to the one at --endpoints, and moves the clients there",
                    new LazyAction("dev.akkad.tools.follow.FollowCommand", "run"),
                    Flag.bool(
                            "check",
                            "print what would go wrong in a cut-over, and change nothing; exits 7 if anything would"),
                    Flag.bool("cut-over", "check, catch up, compare, fence the source, and let the target serve"),
                    Flag.list("ignore-check", "", "checks whose failure is accepted, by the names that --check prints"),
                    Flag.bool("abort", "end an unfinished cut-over; the source serves again"),
                    Flag.bool("fence", "stop the writes of a source whose target has taken over"),
                    Flag.bool("unfence", "let a fenced etcd take writes again, because its target is lost"),
                    Flag.bool("force", "with --fence or --unfence: vouch for what the command cannot verify"),
                    Flag.bool("no-wait", "exit after the cut-over, without waiting for etcd to be stopped"),
                    Flag.bool("insecure-fence", "the same as --ignore-check=fence"),
                    Flag.duration("max-lag", "100ms", "a cut-over begins only below this lag"),
                    Flag.duration("hold-timeout", "5s", "a cut-over is aborted when clients have waited this long"),
                    Flag.duration(
                            "compare-interval",
                            "5m",
                            "time between comparisons of HashKV, which pause a member of etcd; 0 = never"),
                    Flag.text("listen-metrics-url", "", "while following, serve /metrics at http://HOST:PORT"),
                    BackupFlags.WORK_DIR)
            .with(DestinationFlags.ALL)
            .examples(
                    "follow 10.0.0.4:2379,10.0.0.5:2379",
                    "without --dest-* flags, with the source's certificates and user",
                    "follow 10.0.0.4:2379,10.0.0.5:2379 --check",
                    "at any time",
                    "follow 10.0.0.4:2379,10.0.0.5:2379 --cut-over",
                    "beside the running replicator");

    static final Command<Session> STANDBY = Command.group(
            "standby",
            "Shows or promotes a cluster that follows another",
            List.of(
                    Command.<Session>of(
                                    "status",
                                    "",
                                    "Prints the mode (SERVING, STANDBY, HELD, FENCED or ABORTING) and the revision",
                                    StandbyCommands::status)
                            .examples("standby status", "the last three mean an unfinished cut-over"),
                    Command.<Session>of(
                                    "promote",
                                    "--force",
                                    "Lets a standby serve whose source is lost",
                                    StandbyCommands::promote,
                                    Flag.bool(
                                            "force", "the source is down and stays down; its last writes may be lost"),
                                    Flag.bool(
                                            "unfence",
                                            "also promote the source of an unfinished cut-over whose target is lost"),
                                    Flag.bool(
                                            "ignore-missing-users",
                                            "under initial-auth, promote although some clients have no user"),
                                    Flag.integer(
                                            "bump-revision",
                                            1_000_000_000,
                                            "added to the revision, which is then compacted"))
                            .examples("standby promote --force", "watchers list again")));

    private StandbyCommands() {}

    private static void status(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "standby status takes no argument");
        print(session, session.call(StandbyCalls.STATUS, StatusRequest.getDefaultInstance()));
    }

    private static void promote(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "standby promote takes no argument");
        long bump = session.flags().number("bump-revision");
        if (bump <= 0) {
            throw Failure.arguments("--bump-revision must be above 0: clients may have seen later revisions");
        }
        if (!session.flags().isSet("force")) {
            throw Failure.arguments("a promotion does not fence the source, and needs --force")
                    .withHint("akkadctl: if the source still runs, use akkadctl follow --cut-over");
        }
        StandbyStatus status = session.call(StandbyCalls.STATUS, StatusRequest.getDefaultInstance());
        if (status.getMode() == StandbyMode.SERVING) {
            throw Failure.error("this cluster is not a standby: it already serves");
        }
        if (status.getMode() == StandbyMode.FENCED && !session.flags().isSet("unfence")) {
            throw Failure.error("this cluster is the source of an unfinished cut-over, whose target may serve")
                    .withHint("akkadctl: run akkadctl follow --abort; only if the target is lost, add --unfence");
        }
        if (status.getEnablesAuth()) {
            checkUsers(session);
        }
        StandbyChange change = StandbyChange.newBuilder()
                .setClusterId(status.getHeader().getClusterId())
                .setStateId(status.getStateId())
                .setTransition(Transition.newBuilder()
                        .setMode(StandbyMode.SERVING)
                        .setNextStateId(StandbyCalls.newStateId())
                        .setBump(bump))
                .build();
        print(session, session.call(StandbyCalls.CHANGE, change));
    }

    private static void checkUsers(Session session) throws Failure, InterruptedException {
        List<String> users = session.call(AuthCalls.USER_LIST, AuthUserListRequest.getDefaultInstance())
                .getUsersList();
        Optional<String> missing =
                MissingUsers.of(users, List.of(session.call(ClientCalls.TOP, TopRequest.getDefaultInstance())));
        if (missing.isPresent() && !session.flags().isSet("ignore-missing-users")) {
            throw Failure.error(missing.get())
                    .withHint("akkadctl: repeat this with --ignore-missing-users, and then add their users as root");
        }
        session.warn(MissingUsers.admitted(users));
    }

    private static void print(Session session, StandbyStatus status) {
        boolean isJson = session.flags().text("write-out").equals("json");
        long revision = status.getHeader().getRevision();
        session.println(
                isJson
                        ? "{\"mode\":\"" + status.getMode() + "\",\"revision\":" + revision + "}"
                        : status.getMode() + " at revision " + revision);
    }
}
