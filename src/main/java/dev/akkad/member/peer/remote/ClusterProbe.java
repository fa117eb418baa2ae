package dev.akkad.member.peer.remote;

/** Messages between the {@link ClusterJoiner}s of two members. They do not depend on the Akka Cluster. */
sealed interface ClusterProbe extends JoinerCommand.Internal {
    /**
     * Asks whether the receiver is in an Akka Cluster, and whether the sender's incarnation is in it too.
     *
     * @param clusterId a question from another cluster is ignored
     * @param from the sender's member id
     * @param address the sender's {@code host:port}
     * @param uid the sender's incarnation
     */
    record Question(long clusterId, long from, String address, long uid) implements ClusterProbe {}

    /**
     * @param inCluster whether the responder is a node of an Akka Cluster, or is founding one
     * @param knowsAsker whether that cluster contains the asking incarnation
     * @param uid the responder's incarnation, so that the asker can check the reverse
     */
    record Answer(long clusterId, long from, boolean inCluster, boolean knowsAsker, long uid) implements ClusterProbe {}
}
