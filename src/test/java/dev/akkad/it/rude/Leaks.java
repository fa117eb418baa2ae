package dev.akkad.it.rude;

import static dev.akkad.it.cluster.EtcdClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.api.RawHttp2;
import dev.akkad.machine.wire.pb.v3electionpb.LeaderRequest;
import dev.akkad.machine.wire.pb.v3lockpb.LockRequest;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Clients that open things and forget them. None of these calls may end as a success unless it says so. */
final class Leaks {
    private static final String QUIET = "/quiet/";

    private Leaks() {}

    /** Connections that make one call and then say nothing. */
    record Connections(int connections) implements Behaviour {
        private static final int END_STREAM = 1;
        private static final byte[] EMPTY_MESSAGE = new byte[5];

        @Override
        public void act(Scene scene) {
            IntStream.range(0, connections)
                    .forEach(i -> raw(scene, connection -> {
                        connection.call(1, "/grpc.health.v1.Health/Check");
                        connection.send(RawHttp2.DATA, END_STREAM, 1, EMPTY_MESSAGE);
                    }));
        }
    }

    /** @param watchesEach 0 = streams that never send a request */
    record WatchStreams(int streams, int watchesEach, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            List<Watches> all = new ArrayList<>();
            scene.spread(
                    streams,
                    connections,
                    (connection, i) -> all.add(new Watches(connection, Api.watch(QUIET + i + "/", 0), watchesEach)));
            scene.whenTheMajorityIsThere(() ->
                    scene.await("the watches are answered", () -> all.stream().allMatch(Watches::isAnswered)));
        }
    }

    /** Each renews a lease once. */
    record KeepAliveStreams(int streams, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            scene.spread(
                    streams,
                    connections,
                    (connection, i) -> connection.open(Api.KEEP_ALIVE).read().send(Api.keepAlive(Scene.LEASE)));
        }
    }

    /** Puts of which only the headers arrive. */
    record EmptyCalls(int calls, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            scene.spread(
                    calls,
                    connections,
                    (connection, i) -> connection.open(Api.PUT).read());
        }
    }

    /** Puts whose last byte never arrives. */
    record PartialRequests(int connections, int callsEach, int valueBytes) implements Behaviour {
        private static final String KEY = "/partial";
        private static final int FRAME_BYTES = 16_384;

        @Override
        public void act(Scene scene) {
            byte[] put = Api.put(KEY, Api.value(valueBytes)).toByteArray();
            byte[] message = ByteBuffer.allocate(put.length + 4)
                    .put((byte) 0)
                    .putInt(put.length)
                    .put(put, 0, put.length - 1)
                    .array();
            List<String> headers = scene.token().isEmpty() ? List.of() : List.of("token " + scene.token());
            for (int i = 0; i < connections; i++) {
                raw(scene, connection -> {
                    for (int stream = 1; stream < 2 * callsEach; stream += 2) {
                        connection.post(stream, "/etcdserverpb.KV/Put", "application/grpc", headers);
                        for (int at = 0; at < message.length; at += FRAME_BYTES) {
                            int end = Math.min(message.length, at + FRAME_BYTES);
                            connection.send(RawHttp2.DATA, 0, stream, Arrays.copyOfRange(message, at, end));
                        }
                    }
                });
            }
            scene.inTheEnd(() -> assertThat(scene.insist(scene.connect(), Api.RANGE, Api.get(KEY))
                            .getCount())
                    .as("keys from requests that never arrived whole")
                    .isZero());
        }
    }

    /** They observe an election without candidates. */
    record Observers(int calls, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            LeaderRequest request =
                    LeaderRequest.newBuilder().setName(bytes("/election")).build();
            scene.spread(
                    calls,
                    connections,
                    (connection, i) ->
                            connection.open(Api.OBSERVE).read().send(request).halfClose());
        }
    }

    /** They wait for a lock whose holder never releases it. */
    record Lockers(int calls, int connections) implements Behaviour {
        @Override
        public void prepare(Scene scene) {
            scene.insist(scene.connect(), Api.PUT, Api.put("/lock/holder", ByteString.EMPTY));
        }

        @Override
        public void act(Scene scene) {
            LockRequest request = LockRequest.newBuilder()
                    .setName(bytes("/lock"))
                    .setLease(Scene.LEASE)
                    .build();
            scene.spread(
                    calls,
                    connections,
                    (connection, i) ->
                            connection.open(Api.LOCK).read().send(request).halfClose());
        }
    }

    /** Half-closed streams that can never deliver: watch streams without a watch, and answered keep-alive streams. */
    record DeadHalfClosed(int streams, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            List<Call<?>> dead = new ArrayList<>();
            scene.spread(streams, connections, (connection, i) -> {
                if (i % 10 == 0) {
                    AtomicBoolean isAnswered = new AtomicBoolean();
                    connection
                            .open(Api.KEEP_ALIVE)
                            .wholeIf(isAnswered::get)
                            .read(response -> isAnswered.set(true))
                            .send(Api.keepAlive(Scene.LEASE))
                            .halfClose();
                } else {
                    dead.add(connection.open(Api.WATCH).read().halfClose());
                }
            });
            scene.whenTheMajorityIsThere(() ->
                    scene.await("the dead streams end", () -> dead.stream().allMatch(Call::hasEnded)));
        }
    }

    /** Half-closed streams with a watch each. In the end each gets an event, unless it was told that it would not. */
    record LiveHalfClosed(int streams, int connections) implements Behaviour {
        private static final String PREFIX = "/half-closed/";

        @Override
        public void act(Scene scene) {
            List<Watches> all = new ArrayList<>();
            scene.spread(
                    streams,
                    connections,
                    (connection, i) -> all.add(new Watches(connection, Api.watch(PREFIX, 0)).halfClose()));
            scene.whenTheMajorityIsThere(() ->
                    scene.await("the watches are answered", () -> all.stream().allMatch(Watches::isAnswered)));
            scene.inTheEnd(() -> {
                scene.insist(scene.connect(), Api.PUT, Api.put(PREFIX + "key", ByteString.EMPTY));
                scene.await(
                        "half-closed streams get their event",
                        () -> all.stream().allMatch(watch -> watch.hasSeen(PREFIX + "key") || watch.isBroken()));
            });
        }
    }

    /** Uses a connection that reads nothing, so a member can refuse it only by closing it. */
    private static void raw(Scene scene, Consumer<RawHttp2> use) {
        try {
            RawHttp2 connection = new RawHttp2(scene.target().clientPort());
            scene.closeAtTheEnd(connection::close);
            use.accept(connection);
        } catch (UncheckedIOException e) {
            scene.outcomes().onHangUp();
        }
    }
}
