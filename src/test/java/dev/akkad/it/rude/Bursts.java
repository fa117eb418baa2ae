package dev.akkad.it.rude;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import java.util.List;

/** Clients that ask for much at once, and read what they are sent. */
final class Bursts {
    private Bursts() {}

    /** Many watchers of one prefix, under a burst of small puts. One more watcher checks that it misses none. */
    record FanOut(int watchers, int puts) implements Behaviour {
        private static final String PREFIX = Scene.SCRATCH + "services/";
        private static final int PER_STREAM = 100;

        @Override
        public void prepare(Scene scene) {
            Watches witness = new Watches(scene.connect(), Api.watch(PREFIX, 0));
            List<Connection> connections = scene.connect(watchers / PER_STREAM);
            List<Watches> crowd = connections.stream()
                    .map(connection -> new Watches(connection, Api.watch(PREFIX, 0), PER_STREAM))
                    .toList();
            scene.await(
                    "the watches are answered",
                    () -> witness.isAnswered() && crowd.stream().allMatch(Watches::isAnswered));
            scene.inTheEnd(() -> {
                connections.forEach(Connection::close);
                scene.acknowledged().keySet().stream()
                        .filter(key -> key.startsWith(PREFIX))
                        .forEach(key ->
                                scene.await("the event of " + key, () -> witness.hasSeen(key) || witness.isBroken()));
            });
        }

        @Override
        public void act(Scene scene) {
            scene.spread(puts, 1, (connection, i) -> scene.put(connection, PREFIX + i, Api.value(11)));
        }
    }

    record Writes(int puts, int valueBytes, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            String prefix = Scene.SCRATCH + valueBytes + "/";
            ByteString value = Api.value(valueBytes);
            scene.spread(puts, connections, (connection, i) -> scene.put(connection, prefix + i, value));
        }
    }

    /** @param isSorted whether the member must hold each list whole */
    record Lists(int lists, boolean isSorted) implements Behaviour {
        @Override
        public void act(Scene scene) {
            RangeRequest.Builder request = Api.list(Stock.PREFIX);
            if (isSorted) {
                request.setSortTarget(RangeRequest.SortTarget.MOD).setSortOrder(RangeRequest.SortOrder.DESCEND);
            }
            scene.spread(lists, 4, (connection, i) -> scene.ask(connection, Api.RANGE.skimmed(), request.build()));
        }
    }

    /** Small calls of each kind that needs a majority. Without one, all of them wait at once. */
    record WaitingCalls(int calls, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            scene.spread(calls, connections, (connection, i) -> {
                switch (i / connections % 4) {
                    case 0 -> scene.put(connection, Scene.SCRATCH + "waiting/" + i, Api.value(100));
                    case 1 -> scene.ask(connection, Api.DELETE, Api.delete("/absent/"));
                    case 2 -> scene.ask(connection, Api.GRANT, Api.grant(0));
                    default -> scene.ask(connection, Api.RANGE, Api.get("absent"));
                }
            });
        }
    }

    /** With this, all clients of the draw have tokens. */
    record Logins(int logins, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            scene.spread(logins, connections, (connection, i) -> scene.ask(connection, Api.LOGIN, Api.ROOT));
        }
    }
}
