package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractActor;
import akka.actor.Deploy;
import akka.actor.ExtendedActorSystem;
import akka.actor.InternalActorRef;
import akka.actor.Kill;
import akka.actor.Nobody$;
import akka.actor.PoisonPill;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.DaemonMsgCreate;
import dev.akkad.Ports;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.base.Bytes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import scala.jdk.javaapi.CollectionConverters;

/** Akka's own commands from a peer are not obeyed. */
@ExtendWith(Quiet.class)
@Slow
final class UntrustedPeerTest {
    @Test
    void aPeerStopsNoActor() throws InterruptedException {
        List<Integer> ports = Ports.free(2);
        try (Node peer = new Node(1, ports.get(0));
                Node member = new Node(2, ports.get(1))) {
            Node.sendUntilReceived(peer, member, Bytes.utf8("before"));
            ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(peer.system);
            String inbox = PeerAddress.ofUrl(member.peerUrl).actor(Node.INBOX);
            for (String path : List.of(inbox, inbox.replaceAll("/system/.*", "/user"))) {
                InternalActorRef victim = (InternalActorRef) system.provider().resolveActorRef(path);
                victim.stop();
                for (Object command : List.of(PoisonPill.getInstance(), Kill.getInstance(), "no message of its own")) {
                    victim.tell(command, null);
                    system.actorSelection(path).tell(command, null);
                }
            }

            awaitDelivery(peer, member);
            assertThat(member.system.getWhenTerminated().toCompletableFuture()).isNotDone();
        }
    }

    @Test
    void aPeerCreatesNoActor() throws InterruptedException {
        List<Integer> ports = Ports.free(2);
        try (Node peer = new Node(1, ports.get(0));
                Node member = new Node(2, ports.get(1))) {
            Node.sendUntilReceived(peer, member, Bytes.utf8("before"));
            ExtendedActorSystem system = (ExtendedActorSystem) Adapter.toClassic(peer.system);
            String daemon = PeerAddress.ofUrl(member.peerUrl).actor(Node.INBOX).replaceAll("/system/.*", "/remote");
            system.provider()
                    .resolveActorRef(daemon)
                    .tell(
                            new DaemonMsgCreate(
                                    Props.create(Idle.class), Deploy.local(), daemon + "/idle", system.guardian()),
                            null);

            awaitDelivery(peer, member);
            InternalActorRef root = ((ExtendedActorSystem) Adapter.toClassic(member.system))
                    .provider()
                    .rootGuardian();
            assertThat(root.getChild(CollectionConverters.asScala(
                            List.of("remote", "idle").iterator())))
                    .isSameAs(Nobody$.MODULE$);
        }
    }

    /** Returns when the member has received what the peer sent so far: this payload follows it on the same stream. */
    private static void awaitDelivery(Node peer, Node member) throws InterruptedException {
        Bytes after = Bytes.utf8("after");
        while (!Node.sendUntilReceived(peer, member, after).payload().equals(after)) {
            // A repetition of an earlier payload.
        }
    }

    static final class Idle extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().build();
        }
    }
}
