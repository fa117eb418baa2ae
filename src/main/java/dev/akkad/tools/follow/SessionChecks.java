package dev.akkad.tools.follow;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.clientspb.TopRequest;
import dev.akkad.machine.wire.pb.clientspb.TopResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AuthCalls;
import dev.akkad.tools.client.Rpcs.ClientCalls;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.client.Secret;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Prefixes;
import dev.akkad.tools.session.MissingUsers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks what clients hold and may do across a cut-over: leases, tokens, and permissions at the fenced source. */
final class SessionChecks {
    private static final Secret FUTURE_TOKEN = Secret.of("akkadctl." + Long.MAX_VALUE);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    /** If the command is killed, clients wait until the replicator has noticed that. */
    private static final long WAIT_SECONDS_MAX =
            Following.ABANDONED.plus(Context.SOURCE_PATIENCE).toSeconds() + 1;

    /** Clients renew after a third of the TTL, so two thirds must cover the wait. */
    private static final long TTL_SECONDS_MIN = WAIT_SECONDS_MAX * 3 / 2;

    private static final int SHORT_LEASES_READ = 100;
    private static final Pattern RELEASE = Pattern.compile("3\\.(\\d{1,4})\\.(\\d{1,4}).*");

    private SessionChecks() {}

    /** Without authentication every client may do anything, and only a mistake is to be feared. */
    static List<Risk> fence(Roster source) throws RpcException, InterruptedException {
        if (source.cluster().hasStandbyState() || !source.cluster().auth().getEnabled()) {
            return List.of();
        }
        return source.nodes().stream()
                .map(Roster.Node::version)
                .distinct()
                .flatMap(version -> openings(version)
                        .map(what -> Risk.failure(
                                "while etcd " + version + " is fenced, any client can " + what,
                                "Upgrade it to 3.5.36, 3.6.9 or later; or accept that, and stop it promptly."))
                        .stream())
                .toList();
    }

    /**
     * What a client without the root role can do to a fenced etcd of this version. Alarm has asked for root since
     * 3.5.28 and 3.6.9, and in all of 3.7. Until 3.5.36, any alarm also switched off the permission checks of log
     * entries.
     */
    static Optional<String> openings(String version) {
        Matcher release = RELEASE.matcher(version);
        int minor = release.matches() ? Integer.parseInt(release.group(1)) : 0;
        int patch = release.matches() ? Integer.parseInt(release.group(2)) : 0;
        if (minor < 5 || minor == 5 && patch < 28) {
            return Optional.of("disarm the alarm, and change users and roles");
        }
        if (minor == 5 && patch < 36) {
            return Optional.of("change users and roles");
        }
        return minor == 6 && patch < 9 ? Optional.of("disarm the alarm") : Optional.empty();
    }

    static List<Risk> leases(Cluster source) throws RpcException, Failure, InterruptedException {
        Source member = source.currentMember();
        List<LeaseTimeToLiveResponse> endangered = member.describe(member.leases()).stream()
                .filter(lease -> lease.getGrantedTTL() > 0 && lease.getGrantedTTL() < TTL_SECONDS_MIN)
                .sorted(Comparator.comparingLong(LeaseTimeToLiveResponse::getGrantedTTL))
                .toList();
        for (LeaseTimeToLiveResponse lease : endangered.subList(0, Math.min(SHORT_LEASES_READ, endangered.size()))) {
            LeaseTimeToLiveResponse found = source.call(
                    LeaseCalls.TIME_TO_LIVE,
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.getID()).setKeys(true));
            // An API server leaves each lease behind after ten seconds, and writes its key again with a new one.
            Optional<ByteString> key = found.getKeysList().stream()
                    .filter(some -> !some.toStringUtf8().contains("/masterleases/"))
                    .findFirst();
            if (key.isPresent()) {
                return List.of(Risk.failure(
                        "%d leases have a TTL below %d s, such as %x with %d s and the key %s"
                                .formatted(
                                        endangered.size(),
                                        TTL_SECONDS_MIN,
                                        lease.getID(),
                                        lease.getGrantedTTL(),
                                        GoText.quote(key.get().toByteArray())),
                        "If a cut-over is killed, clients wait up to %d s, and these may expire: locks would pass on."
                                .formatted(WAIT_SECONDS_MAX)));
            }
        }
        return List.of();
    }

    /** The source's users count, because the target has them by the time it takes over. */
    static List<Risk> users(Roster source, Roster target) throws RpcException, Failure, InterruptedException {
        boolean enablesAuth = false;
        for (Roster.Node node : target.nodes()) {
            enablesAuth |= node.client().status().getEnablesAuth();
        }
        if (!enablesAuth || source.cluster().auth().getEnabled()) {
            return List.of();
        }
        List<TopResponse> reports = new ArrayList<>();
        for (Roster side : List.of(source, target)) {
            for (Roster.Node node : side.cluster().hasStandbyState() ? side.nodes() : List.<Roster.Node>of()) {
                reports.add(node.client().call(ClientCalls.TOP, TopRequest.newBuilder()));
            }
        }
        List<String> users = source.cluster()
                .call(AuthCalls.USER_LIST, AuthUserListRequest.newBuilder())
                .getUsersList();
        String remedy = "At the source, add a user and a role for the name in each client's certificate.";
        List<Risk> risks = new ArrayList<>(ownUser(source.cluster(), target.cluster(), users));
        risks.add(MissingUsers.of(users, reports)
                .map(text -> Risk.failure(text, remedy))
                .orElse(Risk.warning(MissingUsers.admitted(users), remedy)));
        return risks;
    }

    /** After the takeover, the command still compares the hashes and keeps the fence, and needs root for both. */
    private static List<Risk> ownUser(Cluster source, Cluster target, List<String> users)
            throws RpcException, Failure, InterruptedException {
        String login = target.settings().user();
        String name = login.isEmpty() ? target.status().getCaller() : login;
        boolean isRoot = login.isEmpty() && name.equals(User.ROOT)
                || users.contains(name)
                        && source.call(
                                        AuthCalls.USER_GET,
                                        AuthUserGetRequest.newBuilder().setName(name))
                                .getRolesList()
                                .contains(Role.ROOT);
        return isRoot
                ? List.of()
                : List.of(Risk.fatal(
                        "the target turns authentication on, and would then refuse this command's user \"" + name
                                + "\"",
                        "Give that user the role root at the source, or pass root's --dest-cert and --dest-key."));
    }

    static List<Risk> tokens(Context context, Roster target) throws RpcException, Failure, InterruptedException {
        requireNoSimpleTokens(context);
        if (!context.source().auth().getEnabled()) {
            return List.of();
        }
        String token = context.source().token();
        if (token.isEmpty()) {
            return List.of(Risk.warning(
                    "without a login, the source's tokens cannot be tried at the target",
                    "If any client uses a password, check again with --user."));
        }
        if (token.chars().filter(letter -> letter == '.').count() != 2) {
            // They also end with a member's restart, and after five idle minutes, so clients must cope with that.
            return List.of(Risk.warning(
                    "the source's simple tokens will stop working",
                    "etcd's Go client logs in again; others get \"invalid auth token\" until they do."));
        }
        List<Risk> risks = new ArrayList<>();
        for (Roster.Node node : target.voters()) {
            if (read(context, node.client().settings().withToken(Secret.of(token)))
                    .filter(refusal -> refusal.text().equals(EtcdError.INVALID_TOKEN.text()))
                    .isPresent()) {
                risks.add(Risk.failure(
                        node.title() + " refuses the source's JWTs",
                        "Restart it with the source's --auth-token and its keys."));
            }
        }
        return risks;
    }

    /** With simple tokens, etcd waits until it has applied the Raft index in a token, and a new cluster's is low. */
    static void requireNoSimpleTokens(Context context) throws RpcException, Failure, InterruptedException {
        Cluster target = context.target();
        if (target.hasStandbyState() || !target.auth().getEnabled()) {
            return;
        }
        Optional<RpcException> refusal = read(context, target.settings().withToken(FUTURE_TOKEN));
        if (refusal.isPresent()
                && refusal.get().code() == GrpcCode.DEADLINE_EXCEEDED
                && !refusal.get().isUnconnected()) {
            throw Failure.error("the target uses simple tokens: etcd would hang on those that clients bring")
                    .withHint("akkadctl: start etcd with --auth-token=jwt,...");
        } else if (refusal.isPresent() && !refusal.get().isStaleToken()) {
            throw refusal.get();
        }
    }

    /** Returns why a read with these settings fails. */
    private static Optional<RpcException> read(Context context, ClientSettings settings) throws InterruptedException {
        try (Client probe = new Client(settings, context.session().loops())) {
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(Prefixes.ALL)
                    .setSerializable(true)
                    .build();
            probe.pinned(Deadline.after(PROBE_TIMEOUT)).call(KvCalls.RANGE, request, Deadline.after(PROBE_TIMEOUT));
            return Optional.empty();
        } catch (RpcException e) {
            return Optional.of(e);
        }
    }
}
