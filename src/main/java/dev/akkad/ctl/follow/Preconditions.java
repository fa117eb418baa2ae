package dev.akkad.ctl.follow;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Address;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.GrpcStatus;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.AuthCalls;
import dev.akkad.ctl.client.Rpcs.KvCalls;
import dev.akkad.ctl.print.Prefixes;
import dev.akkad.wire.pb.etcdserverpb.AuthStatusRequest;
import dev.akkad.wire.pb.etcdserverpb.RangeRequest;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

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
                target.settings().withToken(FUTURE_TOKEN), context.session().loops())) {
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

    /** After the cut-over the source's fronts relay, so they must lead to the target. */
    static void requireFronts(Context context) throws RpcException, Failure, InterruptedException {
        Set<String> upstreams = upstreams(context.source());
        for (String upstream : upstreams) {
            requireTargetAt(Address.parse(upstream), context);
        }
        if (upstreams.isEmpty() && upstreams(context.target()).isEmpty()) {
            context.workspace().log("no member has a --front: clients will fail until they are pointed at the target");
        }
    }

    private static Set<String> upstreams(Cluster cluster) throws RpcException, Failure, InterruptedException {
        Set<String> upstreams = new TreeSet<>();
        if (cluster.hasStandbyState()) {
            for (Cluster member : cluster.members()) {
                upstreams.addAll(member.status().getUpstreamsList());
            }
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
        try (Cluster there = target.at(upstream)) {
            if (there.identify()
                    .filter(header -> header.getClusterId() == target.id())
                    .isEmpty()) {
                throw new Failure(Failure.ERROR, front + ", where the target does not answer")
                        .withHint(
                                "akkadctl: run the target there, or restart the members one by one with another --front");
            }
        }
    }

    private static boolean isLoopback(Address address) {
        return address.host().matches("localhost|127(\\.\\d+){3}|::1");
    }
}
