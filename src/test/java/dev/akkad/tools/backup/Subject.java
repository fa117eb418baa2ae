package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.akkad.Judges;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.FileTree;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.machine.wire.pb.etcdserverpb.CompactionRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Login;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.print.Prefixes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A running cluster that a test writes to and backs up. */
public final class Subject implements AutoCloseable {
    public static final Duration LIMIT = Duration.ofSeconds(60);

    private final TestCluster cluster;
    private final Loops loops = Loops.light("subject");
    private final Client client;

    public Subject(TestCluster cluster) {
        this.cluster = cluster;
        List<Address> addresses =
                Stream.of(cluster.endpoints().split(",")).map(Address::parse).toList();
        this.client = new Client(new ClientSettings(addresses, null, Login.NONE, LIMIT, LIMIT, LIMIT), loops);
    }

    public TestCluster cluster() {
        return cluster;
    }

    public Client newClient() {
        return client.copy();
    }

    public Path target() {
        return cluster.directory().resolve("backup");
    }

    public Shell.Result akkadctl(Object... arguments) {
        return Tools.akkadctl(cluster.endpoints(), arguments);
    }

    /** Returns the log. */
    public String backUpOnce(Object... flags) {
        Shell.Result result = akkadctl(Stream.concat(
                        Stream.of("backup", "run", target(), "--once", "--changes-interval=50ms"), Stream.of(flags))
                .toArray());
        result.ok();
        return result.stderr();
    }

    /** The flag with which another cluster displaces the target's owner. */
    public String takeOverFlag() {
        try (Storage storage = new DirectoryStorage(target())) {
            return "--take-over-from="
                    + TargetRecord.read(storage, new Catalog(storage.list()))
                            .owner()
                            .orElseThrow()
                            .id();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the snapshot file. */
    public Path restore(Object... flags) {
        Path file = cluster.directory().resolve("restored.db");
        Tools.akkadutl(Stream.concat(Stream.of("backup", "restore", target(), file), Stream.of(flags))
                        .toArray())
                .ok();
        return file;
    }

    /** Replaces the data of the only member. On etcd the cluster id stays the same. */
    public void restartFrom(Path snapshot, String... flags) {
        ClusterMember member = cluster.member(0);
        if (member.isAlive()) {
            member.kill();
        }
        FileTree.delete(member.dataDirectory());
        List<String> line = new ArrayList<>(List.of(
                "snapshot",
                "restore",
                snapshot.toString(),
                "--data-dir=" + member.dataDirectory(),
                "--bump-revision=0"));
        line.addAll(List.of(flags));
        member.command(cluster.initialCluster()).stream()
                .filter(flag ->
                        flag.matches("--(name|initial-cluster|initial-cluster-token|initial-advertise-peer-urls)=.*"))
                .forEach(line::add);
        if (Program.underTest() == Program.ETCD) {
            etcdutl(line.toArray());
        } else {
            Tools.akkadutl(line.toArray()).ok();
        }
        cluster.start(0);
    }

    /** The only member comes back empty, with the same cluster id. */
    public void wipe() {
        cluster.member(0).kill();
        FileTree.delete(cluster.member(0).dataDirectory());
        cluster.start(0);
    }

    /** Replaces a member's lost disk with one command, which gets the member's own flags. */
    public Shell.Result recover(int index, Object... arguments) {
        ClusterMember member = cluster.member(index);
        FileTree.delete(member.dataDirectory());
        Stream<String> flags = member.command(cluster.initialCluster()).stream().skip(1);
        return Tools.akkadutl(Stream.of(Stream.of("backup", "restore"), Stream.of(arguments), Stream.of("--"), flags)
                .flatMap(part -> part)
                .toArray());
    }

    public static String etcdutl(Object... arguments) {
        return Shell.run(
                        LIMIT,
                        Map.of(),
                        Stream.concat(Stream.of(Judges.etcdutl()), Stream.of(arguments))
                                .map(Object::toString)
                                .toList())
                .ok();
    }

    public <A extends MessageLite> A call(Rpc<A> rpc, MessageLite.Builder request) {
        try {
            return client.callIdempotent(rpc, request.build(), Deadline.after(LIMIT));
        } catch (RpcException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the revision, as do the other writes. */
    public long put(String key, String value) {
        return put(key, value, 0);
    }

    public long put(String key, String value, long lease) {
        return call(KvCalls.PUT, request(key, value).setLease(lease))
                .getHeader()
                .getRevision();
    }

    /** In transactions of a hundred keys. */
    public void putMany(String prefix, int count) {
        for (int from = 0; from < count; from += 100) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            IntStream.range(from, Math.min(count, from + 100))
                    .forEach(i -> txn.addSuccessBuilder().setRequestPut(request(prefix + i, "v" + i)));
            call(KvCalls.TXN, txn);
        }
    }

    private static PutRequest.Builder request(String key, String value) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value));
    }

    public long deletePrefix(String prefix) {
        ByteString key = ByteString.copyFromUtf8(prefix);
        return call(KvCalls.DELETE, DeleteRangeRequest.newBuilder().setKey(key).setRangeEnd(Prefixes.end(key)))
                .getHeader()
                .getRevision();
    }

    public long grant(long seconds) {
        return call(LeaseCalls.GRANT, LeaseGrantRequest.newBuilder().setTTL(seconds))
                .getID();
    }

    public void revoke(long lease) {
        call(LeaseCalls.REVOKE, LeaseRevokeRequest.newBuilder().setID(lease));
    }

    public void compact(long revision) {
        call(
                KvCalls.COMPACT,
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(true));
    }

    /** Puts, transactions, deletes, and leases that are revoked or stay. */
    public void writeRandomly(Random random) {
        String key = "k" + random.nextInt(30);
        switch (random.nextInt(8)) {
            case 0 -> deletePrefix(key);
            case 1 -> putMany(key, 1 + random.nextInt(10));
            case 2 -> {
                long lease = grant(3600);
                put(key, "leased", lease);
                put(key + "/too", "", lease);
                if (random.nextBoolean()) {
                    revoke(lease);
                }
            }
            default -> put(key, Long.toString(random.nextLong()).repeat(random.nextInt(300)));
        }
    }

    public Map<String, String> keys() {
        return call(
                        KvCalls.RANGE,
                        RangeRequest.newBuilder().setKey(Prefixes.ALL).setRangeEnd(Prefixes.ALL))
                .getKvsList()
                .stream()
                .collect(Collectors.toMap(
                        kv -> kv.getKey().toStringUtf8(), kv -> kv.getValue().toStringUtf8()));
    }

    public long revision() {
        return call(KvCalls.RANGE, RangeRequest.newBuilder().setKey(Prefixes.ALL))
                .getHeader()
                .getRevision();
    }

    /** Of the current revision, as {@code hashkv} prints it for a file. */
    public String hash() {
        HashKVResponse hash = call(MaintenanceCalls.HASH_KV, HashKVRequest.newBuilder());
        return Integer.toUnsignedString(hash.getHash()) + ", "
                + hash.getHeader().getRevision() + ", " + hash.getCompactRevision();
    }

    /** Asserts that the backup is intact and ends with the cluster's state; returns its spans and gaps. */
    public List<String> assertRestorable(Path... identities) {
        String identity =
                "--identity=" + Stream.of(identities).map(Path::toString).collect(Collectors.joining(","));
        Tools.akkadutl("backup", "verify", target(), identity).ok();
        List<String> spans = Tools.akkadutl("backup", "list", target()).lines();
        String newest = spans.get(spans.size() - 1).split("[ :]", 3)[1];
        assertThat(Tools.akkadutl("hashkv", restore(identity, "--generation=" + newest))
                        .ok())
                .isEqualTo(hash());
        return spans;
    }

    @Override
    public void close() {
        client.close();
        loops.close();
    }
}
