package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Address;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.GrpcStatus;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.AuthCalls;
import dev.akkad.ctl.client.Rpcs.KvCalls;
import dev.akkad.ctl.client.Rpcs.MaintenanceCalls;
import dev.akkad.ctl.client.Secret;
import dev.akkad.ctl.print.Prefixes;
import dev.akkad.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.wire.pb.etcdserverpb.StatusRequest;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Refuses, before any client waits, what would fail after the cut-over. */
final class Preconditions {
    private static final String FUTURE_TOKEN = "akkadctl." + Long.MAX_VALUE;
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private Preconditions() {}

    /** With simple tokens, etcd waits until it has applied the Raft index in a token, and a new cluster's is low. */
    static void requireUsableTokens(Context context) throws RpcException, Failure, InterruptedException {
        Cluster target = context.target();
        if (target.hasStandbyState()
                || !target.call(AuthCalls.STATUS, AuthStatusRequest.newBuilder())
                        .getEnabled()) {
            return;
        }
        try (Client probe = new Client(
                target.settings().withToken(Secret.of(FUTURE_TOKEN)),
                context.session().loops())) {
            RangeRequest request = RangeRequest.newBuilder()
                    .setKey(Prefixes.ALL)
                    .setSerializable(true)
                    .build();
            probe.pinned(Deadline.after(PROBE_TIMEOUT)).call(KvCalls.RANGE, request, Deadline.after(PROBE_TIMEOUT));
        } catch (RpcException e) {
            if (e.code() == GrpcStatus.DEADLINE_EXCEEDED && !e.isUnconnected()) {
                throw new Failure(
                                Failure.ERROR,
                                "the target uses simple tokens: etcd would hang on those that clients bring")
                        .withHint("akkadctl: start etcd with --auth-token=jwt,...");
            } else if (!e.isStaleToken()) {
                throw e;
            }
        }
    }

    /** Under any alarm, these releases apply log entries without checking permissions. */
    static void requireSafeFence(Context context) throws RpcException, Failure, InterruptedException {
        Cluster source = context.source();
        String version =
                source.call(MaintenanceCalls.STATUS, StatusRequest.newBuilder()).getVersion();
        if (isOpenUnderAlarm(version)
                && !context.flags().isSet("insecure-fence")
                && source.call(AuthCalls.STATUS, AuthStatusRequest.newBuilder()).getEnabled()) {
            throw new Failure(
                            Failure.ERROR,
                            "while etcd " + version + " is fenced, any client can change its users and roles")
                    .withHint("akkadctl: upgrade it to 3.5.36 or later; or pass --insecure-fence and stop it promptly");
        }
    }

    static boolean isOpenUnderAlarm(String version) {
        Matcher release = Pattern.compile("3\\.([45])\\.(\\d{1,4}).*").matcher(version);
        return release.matches() && (release.group(1).equals("4") || Integer.parseInt(release.group(2)) < 36);
    }

    /** After the cut-over the source's fronts relay, so they must lead to the target. */
    static void requireFronts(Context context) throws RpcException, Failure, InterruptedException {
        requireDirect(context);
        Set<String> upstreams = upstreams(context.source());
        for (String upstream : upstreams) {
            requireTargetAt(Address.parse(upstream), context);
        }
        if (upstreams.isEmpty() && upstreams(context.target()).isEmpty()) {
            context.workspace().log("no member has a --front: clients will fail until they are pointed at the target");
        }
    }

    /** Through a front, the command would cut its own connection, and could not even abort. */
    private static void requireDirect(Context context) throws RpcException, Failure, InterruptedException {
        List<Cluster> members = new ArrayList<>(context.source().members());
        members.addAll(context.target().members());
        Set<InetSocketAddress> fronts = new HashSet<>();
        List<Address> used = new ArrayList<>(context.source().settings().addresses());
        used.addAll(context.target().settings().addresses());
        for (Cluster member : members) {
            Address own = member.settings().addresses().get(0);
            used.add(own);
            for (String text : member.status().getFrontsList()) {
                Address front = Address.parse(text);
                fronts.add(new InetSocketAddress(
                        front.host().matches("[0.:]+") ? own.host() : front.host(), front.port()));
            }
        }
        for (Address address : used) {
            if (fronts.contains(new InetSocketAddress(address.host(), address.port()))) {
                throw new Failure(Failure.ERROR, address.text() + " is a front, which the cut-over closes")
                        .withHint("akkadctl: list each member by one of its --listen-client-urls");
            }
        }
    }

    private static Set<String> upstreams(Cluster cluster) throws RpcException, Failure, InterruptedException {
        Set<String> upstreams = new TreeSet<>();
        for (Cluster member : cluster.members()) {
            upstreams.addAll(member.status().getUpstreamsList());
        }
        return upstreams;
    }

    private static void requireTargetAt(Address upstream, Context context) throws Failure, InterruptedException {
        Cluster target = context.target();
        String front = "a front of the source relays to " + upstream.text();
        boolean isOnOtherHost = isLoopback(upstream)
                && !isLoopback(context.source().settings().addresses().get(0));
        if (isOnOtherHost || !target.hasSameSecurity(upstream)) {
            context.workspace().log(front + ", which cannot be checked from here");
            return;
        }
        if (!target.answersAt(upstream)) {
            throw new Failure(Failure.ERROR, front + ", where the target does not answer")
                    .withHint("akkadctl: run the target there, or restart the members one by one with another --front");
        }
    }

    private static boolean isLoopback(Address address) {
        return address.host().matches("localhost|127(\\.\\d+){3}|::1");
    }
}
