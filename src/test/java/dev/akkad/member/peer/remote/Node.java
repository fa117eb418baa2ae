package dev.akkad.member.peer.remote;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.Deaths;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.runtime.supervision.Supervision;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The remoting of one member on loopback, with everything it received. */
public final class Node implements AutoCloseable {
    public static final long CLUSTER = 0x7ea1;
    static final String INBOX = "akkad-reports";

    public record Received(long from, Bytes payload) {}

    final Deaths deaths = new Deaths();
    final Supervision supervision = new Supervision(deaths.of(0), new ActorMeters(), () -> 0, (ending, reason) -> {});
    final long id;
    private final long clusterId;
    public final String peerUrl;
    public final ActorSystem<Void> system;
    final ActorRef<JoinerCommand> joiner;
    public final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
    public final BlockingQueue<String> rebuilds = new LinkedBlockingQueue<>();
    final ConcurrentLinkedQueue<String> quarantined = new ConcurrentLinkedQueue<>();

    public Node(long clusterId, long id, int port) {
        this.id = id;
        this.clusterId = clusterId;
        this.peerUrl = peerUrl(port);
        system = ActorSystem.create(Behaviors.empty(), RemoteConfig.SYSTEM, config(port));
        PeerTransport.Receiver receiver = (from, payload) -> received.add(new Received(from, payload));
        var unused = ClusterReports.start(system, supervision, clusterId, id, receiver, receiver);
        RemoteListener listener = new RemoteListener() {
            @Override
            public void rebuildNeeded(String reason) {
                rebuilds.add(reason);
            }

            @Override
            public void peerQuarantined(String address) {
                quarantined.add(address);
            }
        };
        QuarantineWatch.start(system, supervision, listener);
        joiner = ClusterJoiner.start(
                system, supervision, new ClusterJoiner.Settings(clusterId, id, Duration.ofMillis(200), 0), listener);
    }

    public Node(long id, int port) {
        this(CLUSTER, id, port);
    }

    /** Artery itself listens at the port. An unreachable node is noticed sooner than in a member. */
    public static Config config(int port) {
        return ConfigFactory.parseMap(Map.of(
                        "akka.remote.artery.bind.port",
                        port,
                        "akka.cluster.failure-detector.heartbeat-interval",
                        "1 s",
                        "akka.cluster.unreachable-nodes-reaper-interval",
                        "1 s"))
                .withFallback(RemoteConfig.of(RemoteSettings.ofUrls(peerUrl(port), peerUrl(port))));
    }

    public static String peerUrl(int port) {
        return "http://127.0.0.1:" + port;
    }

    /** As a report, but whether or not the other is a node of the same Akka Cluster. */
    void send(Node to, Bytes payload) {
        send(to, clusterId, payload);
    }

    private void send(Node to, long ofCluster, Bytes payload) {
        ActorRefResolver.get(system)
                .<ReportEnvelope>resolveActorRef(PeerAddress.ofUrl(to.peerUrl).actor(INBOX))
                .tell(new ReportEnvelope(ofCluster, id, payload));
    }

    /** Resends until the other has it, because messages may be lost while a connection is being made. */
    public static Received sendUntilReceived(Node from, Node to, Bytes payload) throws InterruptedException {
        return sendUntilReceived(from, to, from.clusterId, payload);
    }

    static Received sendUntilReceived(Node from, Node to, long ofCluster, Bytes payload) throws InterruptedException {
        for (int attempt = 0; attempt < 200; attempt++) {
            from.send(to, ofCluster, payload);
            Received received = to.received.poll(100, TimeUnit.MILLISECONDS);
            if (received != null) {
                return received;
            }
        }
        throw new AssertionError("nothing arrived");
    }

    void leaderIs(long leaderId) {
        joiner.tell(new JoinerCommand.LeaderChanged(leaderId, leaderId == id));
    }

    public void membersAre(SortedMap<Long, String> peerUrls) {
        joiner.tell(new JoinerCommand.MembersChanged(peerUrls));
    }

    /** Like kill -9 seen from outside: stops without notifying the cluster. */
    @Override
    public void close() {
        system.terminate();
        try {
            system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("ActorSystem did not terminate", e);
        }
    }
}
