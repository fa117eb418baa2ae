package dev.akkad.member.peer.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.link.Greeting;
import dev.akkad.member.peer.link.PeerLinks;
import dev.akkad.member.peer.remote.PeerTransport;
import dev.akkad.member.peer.remote.RemoteSettings;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A peer port without an actor system behind it, with everything that it received. */
final class Peer implements AutoCloseable {
    static final long CLUSTER = 0x7ea1;
    static final SizeLimits SIZES = new SizeLimits(33 << 20);

    final BlockingQueue<Bytes> received = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> turnedAway = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> disconnected = new LinkedBlockingQueue<>();
    final BlockingQueue<Long> suspected = new LinkedBlockingQueue<>();
    final BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
    final PeerPort port;
    final PeerTransport transport;

    Peer(long clusterId, long id, RemoteSettings settings) throws IOException {
        port = PeerPort.open(
                new Greeting(clusterId, id),
                settings,
                new PeerLinks.Timing(200, 60_000).withFastFailover(true),
                SIZES,
                new Drops(),
                failures::add);
        port.advertise(settings);
        transport = port.transport();
        transport.receiver(new PeerTransport.Receiver() {
            @Override
            public void receive(long from, Bytes payload) {
                received.add(payload);
            }

            @Override
            public void turnedAway(long from) {
                turnedAway.add(from);
            }

            @Override
            public void disconnected(long peer) {
                disconnected.add(peer);
            }

            @Override
            public void suspect(long peer, boolean isSuspected) {
                if (isSuspected) {
                    suspected.add(peer);
                }
            }
        });
    }

    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(30, TimeUnit.SECONDS);
        assertThat(next).as("what arrives").isNotNull();
        return next;
    }

    @Override
    public void close() {
        port.close();
        assertThat(failures).isEmpty();
    }
}
