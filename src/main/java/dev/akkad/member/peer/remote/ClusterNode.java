package dev.akkad.member.peer.remote;

import akka.actor.typed.ActorSystem;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import java.util.ArrayList;
import java.util.List;

/**
 * One node of the Akka Cluster as this member sees it. For display and alerts; Raft does not use it.
 *
 * @param address {@code host:port} of the advertised peer URL
 * @param status Akka's member status: Joining, WeaklyUp, Up, Leaving, Exiting, Down
 * @param reachable whether its heartbeats arrive
 */
public record ClusterNode(String address, String status, boolean reachable) {
    /** All nodes, sorted by address; empty while this member is in no cluster. Thread-safe. */
    public static List<ClusterNode> all(ActorSystem<?> system) {
        CurrentClusterState state = Cluster.get(system).state();
        List<ClusterNode> nodes = new ArrayList<>();
        for (Member member : state.getMembers()) {
            boolean reachable = !state.getUnreachable().contains(member);
            nodes.add(new ClusterNode(
                    PeerAddress.of(member.address()).toString(), member.status().toString(), reachable));
        }
        return List.copyOf(nodes);
    }
}
