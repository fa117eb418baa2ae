package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.GossipEnvelope;
import com.typesafe.config.Config;
import dev.akkad.Ports;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class ClusterStartTest {
    /** Akka reads gossip with settings of the extension, and waits for it on the thread that has read the socket. */
    @Test
    void gossipDuringClusterStartDoesNotBlockIt() throws Exception {
        String peerUrl = Node.peerUrl(Ports.free(1).get(0));
        CompletableFuture<Object> gossip = new CompletableFuture<>();
        Config config =
                GossipAtStart.config(gossip).withFallback(RemoteConfig.of(RemoteSettings.ofUrls(peerUrl, peerUrl)));

        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), RemoteConfig.SYSTEM, config);

        assertThat(gossip.get(60, TimeUnit.SECONDS)).isInstanceOf(GossipEnvelope.class);
        assertThat(Cluster.get(Adapter.toClassic(system)).isTerminated()).isFalse();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
