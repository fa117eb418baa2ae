package dev.akkad.member.remote;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import dev.akkad.base.Bytes;
import dev.akkad.member.supervision.Supervision;
import dev.akkad.member.supervision.Supervisor.Children;
import java.util.Map;

/**
 * Carries members' reports between the reachable nodes of the Akka Cluster, apart from Raft's connections.
 * Thread-safe; never blocks.
 */
public final class ClusterReports {
    private static final String NAME = "akkad-reports";

    private final Cluster cluster;
    private final ActorRefResolver resolver;
    private final long clusterId;
    private final long selfId;
    private volatile Map<Long, String> peerUrls = Map.of();

    private ClusterReports(ActorSystem<?> system, long clusterId, long selfId) {
        this.cluster = Cluster.get(system);
        this.resolver = ActorRefResolver.get(system);
        this.clusterId = clusterId;
        this.selfId = selfId;
    }

    /** Starts the inbox at its well-known path; once per ActorSystem. */
    public static ClusterReports start(
            ActorSystem<?> system,
            Supervision supervision,
            long clusterId,
            long selfId,
            PeerTransport.Receiver receiver) {
        Behavior<ReportEnvelope> inbox = Behaviors.receive(ReportEnvelope.class)
                .onMessage(ReportEnvelope.class, envelope -> envelope.clusterId() == clusterId, envelope -> {
                    receiver.receive(envelope.from(), envelope.payload());
                    return Behaviors.same();
                })
                .build();
        system.systemActorOf(
                supervision.permanent("reports", inbox, Children.STOP),
                NAME,
                DispatcherSelector.fromConfig(RemoteConfig.DISPATCHER));
        return new ClusterReports(system, clusterId, selfId);
    }

    /** @param changed the URLs that Artery reaches, by member id */
    public void membersChanged(Map<Long, String> changed) {
        peerUrls = changed;
    }

    /** False, and sends nothing, unless that member's node is up and reachable. */
    public boolean offer(long to, Bytes payload) {
        String url = peerUrls.get(to);
        if (url == null || cluster.isTerminated()) {
            return false;
        }
        CurrentClusterState state = cluster.state();
        for (Member node : state.getMembers()) {
            PeerAddress address = PeerAddress.of(node.address());
            if (url.endsWith("//" + address)
                    && node.status() == MemberStatus.up()
                    && !state.getUnreachable().contains(node)) {
                resolver.<ReportEnvelope>resolveActorRef(address.actor(NAME))
                        .tell(new ReportEnvelope(clusterId, selfId, payload));
                return true;
            }
        }
        return false;
    }
}
