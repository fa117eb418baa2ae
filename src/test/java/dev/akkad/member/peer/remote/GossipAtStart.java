package dev.akkad.member.peer.remote;

import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.DynamicAccess;
import akka.cluster.ClusterActorRefProvider;
import akka.cluster.ConfigValidation;
import akka.cluster.Gossip;
import akka.cluster.GossipEnvelope;
import akka.cluster.JoinConfigCompatChecker;
import akka.cluster.UniqueAddress;
import akka.cluster.protobuf.ClusterMessageSerializer;
import akka.event.EventStream;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import scala.collection.immutable.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.util.Try;

/**
 * Makes a peer's gossip arrive while an actor system's Cluster extension is being created. At that point Akka
 * instantiates a {@link Checker} by name, before it starts the cluster's actors. Use one at a time.
 */
final class GossipAtStart {
    private static volatile ActorSystemImpl starting;
    private static volatile CompletableFuture<Object> heard;

    private GossipAtStart() {}

    /** @return the configuration that triggers this; it must override all other configuration */
    static Config config(CompletableFuture<Object> gossip) {
        heard = gossip;
        return ConfigFactory.parseString("akka.actor.provider = \"" + Provider.class.getName() + "\"\n"
                + "akka.cluster.configuration-compatibility-check.checkers.test = \"" + Checker.class.getName() + "\"");
    }

    /** Passed by Akka; identifies the system that starts. */
    public static final class Provider extends ClusterActorRefProvider {
        public Provider(String system, ActorSystem.Settings settings, EventStream events, DynamicAccess access) {
            super(system, settings, events, access);
        }

        @Override
        public void init(ActorSystemImpl system) {
            starting = system;
            super.init(system);
        }
    }

    /** Checks nothing. */
    public static final class Checker extends JoinConfigCompatChecker {
        public Checker() throws InterruptedException {
            ActorSystemImpl system = starting;
            UniqueAddress self = new UniqueAddress(system.provider().getDefaultAddress(), 1L);
            byte[] gossip =
                    new ClusterMessageSerializer(system).toBinary(GossipEnvelope.apply(self, self, Gossip.empty()));
            CountDownLatch arrived = new CountDownLatch(1);
            system.dispatchers().lookup(RemoteConfig.DISPATCHER).execute(() -> {
                arrived.countDown();
                Try<Object> read = SerializationExtension.get(system).deserialize(gossip, 5, "GE");
                if (read.isSuccess()) {
                    heard.complete(read.get());
                } else {
                    heard.completeExceptionally(read.failed().get());
                }
            });
            arrived.await();
        }

        @Override
        public Seq<String> requiredKeys() {
            return CollectionConverters.asScala(List.<String>of()).toSeq();
        }

        @Override
        public ConfigValidation check(Config toCheck, Config actual) {
            return akka.cluster.Valid$.MODULE$;
        }
    }
}
