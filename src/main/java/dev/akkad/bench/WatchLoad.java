package dev.akkad.bench;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Puts with watchers: a client sends its next put once the last is answered and every watcher has its event. Events are
 * counted, with latency from the start of the put. All watchers watch the same key, or the prefix of all keys.
 */
public final class WatchLoad implements Workload {
    private static final long TIMEOUT_SECONDS = 30;

    private final KeySpace space;
    private final int watchers;
    private final Template put;
    private final byte[] create;
    private final List<WatchClient> clients = new ArrayList<>();

    /** @param prefix whether to watch the whole key space instead of its first key */
    public WatchLoad(KeySpace space, int valueLength, int watchers, boolean prefix) {
        this.space = space;
        this.watchers = watchers;
        LoadSettings.atLeast("--watchers", watchers, 1);
        LoadSettings.atLeast("--value-size", valueLength, Template.STAMP_BYTES);
        put = Template.of(
                        space,
                        valueLength,
                        (key, value) -> PutRequest.newBuilder()
                                .setKey(key)
                                .setValue(value)
                                .build())
                .fillValue(Values.of(valueLength).pool());
        create = create(space, prefix);
    }

    private static byte[] create(KeySpace space, boolean prefix) {
        WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder();
        ByteString all = Template.prefix(space.keyLength());
        if (prefix) {
            watch.setKey(all).setRangeEnd(UnaryLoad.pastAllKeys(space));
        } else {
            watch.setKey(Template.key(space.keyLength(), 0));
        }
        return WatchRequest.newBuilder().setCreateRequest(watch).build().toByteArray();
    }

    @Override
    public String name() {
        return "watch";
    }

    @Override
    public String unit() {
        return "events";
    }

    /** Opens one stream per connection and spreads the watchers over them. */
    @Override
    public void prepare(List<Connection> connections, List<Lane> lanes) throws BenchException, InterruptedException {
        if (lanes.size() != 1) {
            throw new IllegalArgumentException("--threads: watch supports only one thread");
        }
        int streams = Math.min(connections.size(), watchers);
        List<CompletableFuture<Void>> ready = new ArrayList<>();
        for (int i = 0; i < streams; i++) {
            int share = watchers / streams + (i < watchers % streams ? 1 : 0);
            WatchStream stream = new WatchStream(create, share, lanes.get(0), clients);
            ready.add(stream.begin(connections.get(i)));
        }
        for (CompletableFuture<Void> one : ready) {
            Futures.await(one, TIMEOUT_SECONDS, "create the watchers");
        }
    }

    @Override
    public LoadClient client(int number, Connection connection, Lane lane) {
        WatchClient client = new WatchClient(number, connection, lane, put, space, watchers);
        clients.add(client);
        return client;
    }
}
