package dev.akkad.it.site;

import static dev.akkad.it.cluster.Jetcd.bytes;

import dev.akkad.it.site.Connection.Failed;
import dev.akkad.it.site.Connection.Listing;
import dev.akkad.raft.Entry;
import dev.akkad.tools.client.Login;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.kv.TxnResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** jetcd. */
final class JavaConnection implements Connection {
    private final Client client;

    JavaConnection(Login login) {
        Path folder = login.folder();
        ClientBuilder builder = Client.builder()
                .endpoints(login.endpoints().split(",", -1))
                .authority("akkad")
                .maxInboundMessageSize(Integer.MAX_VALUE);
        if (!login.password().isEmpty()) {
            builder.user(bytes(login.user())).password(bytes(login.password()));
        }
        try {
            client = builder.sslContext(
                            tls -> tls.trustManager(folder.resolve("ca.pem").toFile())
                                    .keyManager(
                                            folder.resolve("cert.pem").toFile(),
                                            folder.resolve("key.pem").toFile()))
                    .build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static <T> T await(Future<T> call, Duration timeout) {
        try {
            return call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | InterruptedException e) {
            throw new Failed(e.toString());
        }
    }

    private static Entry entry(KeyValue kv) {
        return new Entry(kv.getKey().toString(), kv.getValue().toString(), kv.getModRevision());
    }

    @Override
    public Listing list(String prefix, Duration timeout) {
        GetOption option = GetOption.builder().isPrefix(true).build();
        GetResponse response = await(client.getKVClient().get(bytes(prefix), option), timeout);
        return new Listing(
                response.getHeader().getRevision(),
                response.getCount(),
                response.getKvs().stream().map(JavaConnection::entry).toList());
    }

    @Override
    public long swap(String key, long revision, Map<String, String> puts) {
        Cmp isCurrent = new Cmp(bytes(key), Cmp.Op.EQUAL, CmpTarget.modRevision(revision));
        Op[] ops = puts.entrySet().stream()
                .map(put -> Op.put(bytes(put.getKey()), bytes(put.getValue()), PutOption.DEFAULT))
                .toArray(Op[]::new);
        TxnResponse response =
                await(client.getKVClient().txn().If(isCurrent).Then(ops).commit(), TIMEOUT);
        return response.isSucceeded() ? response.getHeader().getRevision() : 0;
    }

    /** It ends at the first error, and the caller resumes it. */
    @Override
    public void watch(String prefix, long from, Consumer<List<Entry>> events) {
        BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
        WatchOption option = WatchOption.builder()
                .isPrefix(true)
                .withPrevKV(true)
                .withRevision(from)
                .build();
        Watch.Watcher watcher = client.getWatchClient()
                .watch(
                        bytes(prefix),
                        option,
                        response -> steps.add(() -> events.accept(response.getEvents().stream()
                                .map(event -> entry(event.getKeyValue()))
                                .toList())),
                        error -> steps.add(() -> {
                            throw new Failed(error.toString());
                        }),
                        () -> steps.add(() -> {
                            throw new Failed("the watch was closed");
                        }));
        try (watcher) {
            while (true) {
                steps.take().run();
            }
        } catch (InterruptedException e) {
            throw new Failed(e.toString());
        }
    }

    @Override
    public long grant(Duration ttl) {
        return await(client.getLeaseClient().grant(ttl.toSeconds()), TIMEOUT).getID();
    }

    @Override
    public void renew(long lease) {
        if (await(client.getLeaseClient().keepAliveOnce(lease), TIMEOUT).getTTL() <= 0) {
            throw new Failed("requested lease not found");
        }
    }

    @Override
    public void revoke(long lease) {
        await(client.getLeaseClient().revoke(lease), TIMEOUT);
    }

    @Override
    public void lock(String name, long lease) {
        await(client.getLockClient().lock(bytes(name), lease), LONG_TIMEOUT);
    }

    @Override
    public void close() {
        client.close();
    }
}
