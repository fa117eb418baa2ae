package dev.akkad.tools.cli;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.Secrets;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.TlsException;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.server.flags.StartupException;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Login;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Secret;
import dev.akkad.tools.print.Prefixes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Client of the {@link dev.akkad.server.config.DiscoveryService}: the first members to register form the cluster. */
public final class DiscoveryClient {
    private static final Logger LOG = LoggerFactory.getLogger(DiscoveryClient.class);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final Client client;
    private final Duration timeout;
    private final String registry;

    private DiscoveryClient(Client client, UnaryOperator<String> flags) {
        this.client = client;
        this.timeout = GoDuration.parse(flags.apply("request-timeout"));
        this.registry = ("/_etcd/registry/" + flags.apply("token") + "/").replaceAll("/+", "/");
    }

    public static String join(UnaryOperator<String> flags, long memberId, String entry) {
        try (Loops loops = Loops.light("discovery");
                Client client = new Client(settings(flags), loops)) {
            DiscoveryClient discovery = new DiscoveryClient(client, flags);
            while (true) {
                try {
                    Optional<String> members = discovery.poll(memberId, entry);
                    if (members.isPresent()) {
                        return members.get();
                    }
                } catch (RpcException e) {
                    LOG.warn(
                            "retry connecting to discovery service: {}",
                            Secrets.redact(e.getMessage() + " " + e.tried()));
                    client.failOver(Deadline.NEVER);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } catch (TlsException e) {
            throw StartupException.refused("discovery: " + e.text());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StartupException.refused("discovery: interrupted");
        }
    }

    private static ClientSettings settings(UnaryOperator<String> flags) throws TlsException {
        List<Address> addresses = Stream.of(flags.apply("endpoints").split(",", -1))
                .map(Address::parse)
                .toList();
        Path authority = path(flags.apply("cacert"));
        Path certificate = path(flags.apply("cert"));
        boolean trustsAny = GoParse.bool(flags.apply("insecure-skip-tls-verify"));
        boolean isSecure = authority != null
                || certificate != null
                || !GoParse.bool(flags.apply("insecure-transport"))
                || addresses.stream().anyMatch(address -> address.security() == Address.Security.ALWAYS);
        return new ClientSettings(
                addresses,
                isSecure ? new ClientTls(authority, certificate, path(flags.apply("key")), trustsAny) : null,
                Login.of(flags.apply("user"), Secret.of(flags.apply("password"))),
                GoDuration.parse(flags.apply("dial-timeout")),
                GoDuration.parse(flags.apply("keepalive-time")),
                GoDuration.parse(flags.apply("keepalive-timeout")));
    }

    private static @Nullable Path path(String text) {
        return text.isEmpty() ? null : TypedPaths.of(text);
    }

    /** Registers this member if there is room; returns the member list once it is complete. */
    private Optional<String> poll(long memberId, String entry) throws RpcException, InterruptedException {
        int size = size();
        ByteString own = key("members/" + Long.toHexString(memberId));
        Map<ByteString, String> first = new LinkedHashMap<>();
        read(key("members"), Prefixes.end(key("members"))).stream()
                .filter(member -> text(member).contains("="))
                .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
                .limit(size)
                .forEach(member -> first.put(member.getKey(), text(member)));
        if (first.size() == size && !first.containsKey(own)) {
            throw StartupException.refused("discovery: cluster is full");
        }
        if (!entry.equals(first.get(own))) {
            client.call(
                    KvCalls.PUT,
                    PutRequest.newBuilder()
                            .setKey(own)
                            .setValue(ByteString.copyFromUtf8(entry))
                            .build(),
                    Deadline.after(timeout));
            LOG.atInfo().addKeyValue("clusterSize", size).log("waiting for peers from discovery service");
            return Optional.empty();
        }
        return first.size() == size ? Optional.of(String.join(",", first.values())) : Optional.empty();
    }

    private int size() throws RpcException, InterruptedException {
        List<KeyValue> size = read(key("_config/size"), ByteString.EMPTY);
        if (size.isEmpty() || !text(size.get(0)).matches("[1-9]\\d{0,3}")) {
            throw StartupException.refused("discovery: size key " + (size.isEmpty() ? "not found" : "is bad"));
        }
        return Integer.parseInt(text(size.get(0)));
    }

    private List<KeyValue> read(ByteString key, ByteString end) throws RpcException, InterruptedException {
        return client.call(
                        KvCalls.RANGE,
                        RangeRequest.newBuilder().setKey(key).setRangeEnd(end).build(),
                        Deadline.after(timeout))
                .getKvsList();
    }

    private ByteString key(String name) {
        return ByteString.copyFromUtf8(registry + name);
    }

    private static String text(KeyValue entry) {
        return entry.getValue().toStringUtf8().strip();
    }
}
