package dev.akkad.bench;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.tools.client.Connection;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Puts with watchers: a client sends its next put once the last is answered and every watcher has its event. Events are
 * counted, with latency from the start of the put. All watchers watch the same key, or the prefix of all keys.
 */
public final class WatchLoad implements Workload {
    private static final long TIMEOUT_SECONDS = 30;
    private static final int EVENT_KV = 2;
    private static final int KV_VALUE = 5;

    private final KeySpace space;
    private final int watchers;
    private final Template put;
    private final WatchCreateRequest create;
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

    private static WatchCreateRequest create(KeySpace space, boolean prefix) {
        WatchCreateRequest.Builder watch = WatchCreateRequest.newBuilder();
        ByteString all = Template.prefix(space.keyLength());
        if (prefix) {
            watch.setKey(all).setRangeEnd(UnaryLoad.pastAllKeys(space));
        } else {
            watch.setKey(Template.key(space.keyLength(), 0));
        }
        return watch.build();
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
            WatchStream stream = new WatchStream(connections.get(i), List.of(), lanes.get(0), this::passEvent);
            ready.add(stream.begin(Collections.nCopies(share, create)));
        }
        for (CompletableFuture<Void> one : ready) {
            Futures.await(one, TIMEOUT_SECONDS, "create the watchers");
        }
    }

    private void passEvent(CodedInputStream event, long nowNanos) throws IOException {
        if (Responses.seek(event, EVENT_KV)) {
            int eventLimit = event.pushLimit(event.readRawVarint32());
            passStamp(event, nowNanos);
            event.popLimit(eventLimit);
        }
    }

    /** Tells the client whose put caused the event. Another program wrote the values without a valid stamp. */
    private void passStamp(CodedInputStream keyValue, long nowNanos) throws IOException {
        if (!Responses.seek(keyValue, KV_VALUE) || keyValue.readRawVarint32() < Template.STAMP_BYTES) {
            return;
        }
        // A stamp is big-endian.
        int number = Integer.reverseBytes(keyValue.readRawLittleEndian32());
        if (number >= 0 && number < clients.size()) {
            clients.get(number).event(Long.reverseBytes(keyValue.readRawLittleEndian64()), nowNanos);
        }
    }

    @Override
    public LoadClient client(int number, Connection connection, Lane lane) {
        WatchClient client = new WatchClient(number, connection, lane, put, space, watchers);
        clients.add(client);
        return client;
    }
}
