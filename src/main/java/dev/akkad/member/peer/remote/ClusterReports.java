package dev.akkad.member.peer.remote;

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
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.runtime.supervision.Supervisor.Children;
import java.util.Map;

/**
 * Carries members' reports between the reachable nodes of the Akka Cluster, apart from Raft's connections.
 * Thread-safe; never blocks.
 */
public final class ClusterReports {
    private static final String NAME = "akkad-reports";

    /** Where the releases that send Raft's messages through Artery address them. */
    private static final String PEERS = "akkad-peers";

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

    /**
     * Starts the inboxes at their well-known paths; once per ActorSystem.
     *
     * @param others gets the messages that should have taken Raft's own connections
     */
    public static ClusterReports start(
            ActorSystem<?> system,
            Supervision supervision,
            long clusterId,
            long selfId,
            PeerTransport.Receiver reports,
            PeerTransport.Receiver others) {
        DispatcherSelector dispatcher = DispatcherSelector.fromConfig(RemoteConfig.DISPATCHER);
        system.systemActorOf(
                supervision.permanent("reports", inbox(clusterId, reports), Children.STOP), NAME, dispatcher);
        system.systemActorOf(
                supervision.permanent("peers", inbox(clusterId, others), Children.STOP), PEERS, dispatcher);
        return new ClusterReports(system, clusterId, selfId);
    }

    private static Behavior<ReportEnvelope> inbox(long clusterId, PeerTransport.Receiver receiver) {
        return Behaviors.receive(ReportEnvelope.class)
                .onMessage(ReportEnvelope.class, envelope -> envelope.clusterId() == clusterId, envelope -> {
                    receiver.receive(envelope.from(), envelope.payload());
                    return Behaviors.same();
                })
                .build();
    }

    /** @param changed the URLs that Artery reaches, by member id */
    public void membersChanged(Map<Long, String> changed) {
        peerUrls = changed;
    }

    /** False, and sends nothing, unless that member's node is up and reachable. */
    @SuppressWarnings("ReferenceEquality")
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
