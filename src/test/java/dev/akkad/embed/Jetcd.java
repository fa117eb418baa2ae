package dev.akkad.embed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.GetOption;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** jetcd, blocking and with text. */
record Jetcd(Client client) implements AutoCloseable {
    private static final long LIMIT_SECONDS = 60;

    static Jetcd of(AkkadCluster cluster) {
        return new Jetcd(Client.builder().endpoints(cluster.clientEndpoints()).build());
    }

    static Jetcd of(AkkadMember member) {
        return new Jetcd(Client.builder().endpoints(member.clientEndpoint()).build());
    }

    static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    static <T> T await(CompletableFuture<T> answer) {
        return answer.orTimeout(LIMIT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** @return the revision */
    long put(String key, String value) {
        return await(client.getKVClient().put(bytes(key), bytes(value)))
                .getHeader()
                .getRevision();
    }

    /** Every key as {@code key=value}. */
    List<String> all() {
        return all(false);
    }

    List<String> all(boolean isSerializable) {
        GetOption everything = GetOption.builder()
                .withRange(bytes("\0"))
                .withSerializable(isSerializable)
                .build();
        List<KeyValue> found =
                await(client.getKVClient().get(bytes("\0"), everything)).getKvs();
        return found.stream()
                .map(kv -> kv.getKey().toString(UTF_8) + "=" + kv.getValue().toString(UTF_8))
                .toList();
    }

    @Override
    public void close() {
        client.close();
    }
}
