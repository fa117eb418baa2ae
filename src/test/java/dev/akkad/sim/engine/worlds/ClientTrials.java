package dev.akkad.sim.engine.worlds;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.SimulatedGrpc;
import dev.akkad.embed.sim.World;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.lease.LeaseKeepAliveResponse;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.etcd.jetcd.watch.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Programs that use each client. {@code WorldsIT} runs them; all must pass. */
final class ClientTrials {
    private static final String CALM = "members=3 faults=0 client-loss-permille=0 drift-permille=0 minority=0"
            + " compact-millis=0 kept-millis=0 loss-permille=0 tick-millis=20 election-ticks=20 link-mean-micros=500";

    private int holders;

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    @EtcdWorlds(value = 1, set = CALM)
    void theSmallClientKeepsItsWord(World world) {
        world.process("p", me -> {
            Etcd etcd = me.etcd();
            me.sleep(Duration.ofSeconds(2));
            Etcd.Changes changes = etcd.watch("", 0);
            long first = etcd.put("a/1", "x".repeat(300_000));
            assertThat(etcd.putIf("a/1", 0, "y")).isFalse();
            assertThat(etcd.list("a/")).containsExactly(new Etcd.Entry("a/1", "x".repeat(300_000), first, first, 1));
            assertThat(etcd.deleteIf("a/1", first)).isTrue();
            assertThat(etcd.get("a/1")).isNull();
            assertThat(etcd.revision()).isEqualTo(first + 1);
            assertThat(changes.next()).extracting(Etcd.Entry::version).containsExactly(1L);
            assertThat(changes.next()).containsExactly(new Etcd.Entry("a/1", "", 0, first + 1, 0));
            assertThatThrownBy(() -> etcd.put("", "v"))
                    .isInstanceOf(Etcd.Refused.class)
                    .hasMessage("etcdserver: key is not provided");

            etcd.put("leader", "stays");
            Etcd.Lease lease = etcd.lease(Duration.ofMillis(1500));
            lease.put("leased", "v");
            lease.keepAlive();
            me.sleep(Duration.ofSeconds(4));
            assertThat(etcd.get("leased")).isNull();
            assertThatThrownBy(lease::keepAlive).hasMessage("etcdserver: requested lease not found");
        });
    }

    private static PutResponse put(Channel channel, CallOptions options, String method, int valueBytes) {
        MethodDescriptor<PutRequest, PutResponse> put = MethodDescriptor.<PutRequest, PutResponse>newBuilder()
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("etcdserverpb." + method)
                .setRequestMarshaller(ProtoUtils.marshaller(PutRequest.getDefaultInstance()))
                .setResponseMarshaller(ProtoUtils.marshaller(PutResponse.getDefaultInstance()))
                .build();
        return ClientCalls.blockingUnaryCall(
                channel,
                put,
                options.withWaitForReady(),
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .setValue(ByteString.copyFrom(new byte[valueBytes]))
                        .build());
    }

    @EtcdWorlds(value = 1, set = CALM)
    void aBlockingStubGetsEtcdsRefusalsAndItsDeadline(World world) {
        world.process("p", me -> {
            Channel channel = SimulatedGrpc.of(me).channel();
            CallOptions plain = CallOptions.DEFAULT;
            me.sleep(Duration.ofSeconds(2));
            assertThat(put(channel, plain, "KV/Put", 1).getHeader().getRevision())
                    .isEqualTo(2);
            assertThatThrownBy(() -> put(channel, plain, "KV/Put", 1_700_000))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
            assertThatThrownBy(() -> put(channel, plain, "KV/Put", 3_000_000))
                    .hasMessageStartingWith("RESOURCE_EXHAUSTED: ");
            assertThatThrownBy(() -> put(channel, plain, "KV/Shout", 1))
                    .hasMessageStartingWith("UNIMPLEMENTED: unknown method Shout");
            assertThatThrownBy(() -> put(channel, plain, "Auth/AuthEnable", 1))
                    .hasMessageContaining("is not served in a simulated world");
            assertThatThrownBy(() -> put(channel, plain.withDeadlineAfter(5, NANOSECONDS), "KV/Put", 1))
                    .hasMessageStartingWith("DEADLINE_EXCEEDED");
        });
    }

    @EtcdWorlds(value = 1, set = CALM)
    void jetcdKeepsLeasesAliveAndHoldsLocksAndOffices(World world) {
        ClientBuilder shared = Client.builder().interceptor(MetadataUtils.newAttachHeadersInterceptor(new Metadata()));
        for (String name : List.of("a", "b")) {
            world.process(name, me -> {
                me.sleep(Duration.ofSeconds(2));
                try (Client client = SimulatedGrpc.connect(me, shared).build()) {
                    long lease = client.getLeaseClient().grant(3).get().getID();
                    client.getLeaseClient().keepAlive(lease, Observers.<LeaseKeepAliveResponse>observer(renewed -> {}));
                    ByteSequence key = client.getLockClient()
                            .lock(bytes("lock"), lease)
                            .get()
                            .getKey();
                    holders++;
                    me.sleep(Duration.ofSeconds(10));
                    holders--;
                    client.getLockClient().unlock(key).get();
                    client.getElectionClient()
                            .campaign(bytes("office"), lease, bytes(name))
                            .get();
                    assertThat(client.getElectionClient()
                                    .leader(bytes("office"))
                                    .get()
                                    .getKv()
                                    .getValue())
                            .isEqualTo(bytes(name));
                }
            });
        }
        world.always("one holds the lock at most", () -> holders <= 1);
    }

    /** Nothing is asserted but what every world checks: each answer against the history, and that it replays. */
    @EtcdWorlds(value = 2, set = "client-loss-permille=40 members=3")
    void jetcdsLocksAndLeasesReplayUnderFaults(World world) {
        world.sometimes("the lock is held");
        for (String name : List.of("a", "b")) {
            world.mayPause(name).process(name, me -> {
                try (Client client = SimulatedGrpc.connect(me, Client.builder()).build()) {
                    for (int n = 0; n < 4; n++) {
                        try {
                            long lease = client.getLeaseClient().grant(3).get().getID();
                            try (var renewals = client.getLeaseClient()
                                    .keepAlive(lease, Observers.<LeaseKeepAliveResponse>observer(renewed -> {}))) {
                                Objects.requireNonNull(renewals);
                                client.getLockClient()
                                        .lock(bytes("lock"), lease)
                                        .get(10, java.util.concurrent.TimeUnit.SECONDS);
                                world.sometimes("the lock is held");
                            }
                        } catch (ExecutionException | TimeoutException e) {
                            // The lease runs out.
                        }
                    }
                }
            });
        }
    }

    @EtcdWorlds(value = 3, set = "client-loss-permille=200 compact-millis=0 kept-millis=0 members=3")
    void jetcdsWatchResumes(World world) {
        world.sometimes("the watch breaks");
        world.process("p", me -> {
            try (Client client = SimulatedGrpc.connect(me, Client.builder()).build()) {
                Watched watched = new Watched();
                client.getWatchClient()
                        .watch(
                                bytes("k"),
                                WatchOption.builder()
                                        .isPrefix(true)
                                        .withRevision(1)
                                        .withCreateNotify(true)
                                        .build(),
                                watched::hear,
                                failure -> world.sometimes("the watch breaks"));
                for (int n = 0; n < 20; n++) {
                    watched.written.add("k" + n);
                    while (me.etcd().get("k" + n) == null) {
                        var unused = client.getKVClient()
                                .put(bytes("k" + n), bytes("v"))
                                .exceptionally(lost -> null)
                                .get();
                    }
                }
                while (!watched.isComplete()) {
                    me.sleep(Duration.ofMillis(200));
                }
            }
        });
    }

    /**
     * The keys that a watch of jetcd must deliver. jetcd 0.8 resumes from the revision in the header of the "created"
     * response, so it skips the backlog if the stream breaks between that response and the first events.
     */
    private static final class Watched {
        final Set<String> written = new TreeSet<>();
        private final Set<String> delivered = new TreeSet<>();
        private final Set<String> skipped = new TreeSet<>();
        private List<String> backlog = List.of();

        void hear(WatchResponse response) {
            if (response.isCreatedNotify()) {
                skipped.addAll(backlog);
                backlog = List.copyOf(written);
                return;
            }
            backlog = List.of();
            response.getEvents()
                    .forEach(event -> delivered.add(event.getKeyValue().getKey().toString(UTF_8)));
        }

        boolean isComplete() {
            return written.stream().allMatch(key -> delivered.contains(key) || skipped.contains(key));
        }
    }
}
