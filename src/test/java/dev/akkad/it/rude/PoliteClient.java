package dev.akkad.it.rude;

import static dev.akkad.it.cluster.EtcdClient.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import java.util.HashMap;
import java.util.Map;

/** A well-behaved client on a new connection. It asks for little, reads at once, and repeats what is refused. */
final class PoliteClient implements AutoCloseable {
    private static final int PAGE_KEYS = 500;

    private final Scene scene;
    private final String name;
    private final Connection connection;

    PoliteClient(Scene scene, ClusterMember member, String address) {
        this.scene = scene;
        this.name = "a well-behaved client of %s from %s".formatted(member.name(), address);
        this.connection = new Connection(member, address, "", scene.outcomes());
    }

    private void arrive() {
        scene.await(name + " connects", connection::isEstablished);
        if (!scene.token().isEmpty()) {
            connection.use(insist(Api.LOGIN, Api.ROOT).getToken());
        }
    }

    void findsTheAcknowledgedWrites() {
        arrive();
        Map<String, Long> missing = new HashMap<>(scene.acknowledged());
        RangeRequest.Builder request = Api.list(Scene.SCRATCH).setKeysOnly(true).setLimit(PAGE_KEYS);
        for (boolean more = true; more; ) {
            RangeResponse page = insist(Api.RANGE, request.build());
            for (KeyValue found : page.getKvsList()) {
                missing.remove(found.getKey().toStringUtf8(), found.getModRevision());
                request.setKey(found.getKey().concat(Api.value(1)));
            }
            more = page.getMore();
        }
        assertThat(missing).as("acknowledged puts that %s does not find", name).isEmpty();
    }

    /** It puts, gets, watches, keeps a lease alive and deletes. */
    void isServed() {
        arrive();
        String prefix = "/polite/";
        String key = prefix + "key";
        long lease = write(Api.GRANT, Api.grant(0)).getID();
        PutRequest put = Api.put(key, bytes(name)).toBuilder().setLease(lease).build();
        write(Api.PUT, put);
        assertThat(insist(Api.RANGE, Api.get(key)).getKvsList())
                .extracting(KeyValue::getValue)
                .containsExactly(put.getValue());
        scene.await(name + " watches", () -> seesItsPut(prefix, put));
        assertThat(insist(Api.KEEP_ALIVE, Api.keepAlive(lease)).getTTL()).isPositive();
        insist(Api.DELETE, Api.delete(prefix));
        assertThat(insist(Api.RANGE, Api.get(key)).getCount()).isZero();
    }

    private boolean seesItsPut(String prefix, PutRequest put) {
        Watches watch = new Watches(connection, Api.watch(prefix, 0));
        scene.await("the watch of " + name + " is answered", watch::isAnswered);
        if (watch.isBroken()) {
            return false;
        }
        write(Api.PUT, put);
        String key = put.getKey().toStringUtf8();
        scene.await(name + " gets its event", () -> watch.hasSeen(key) || watch.isBroken());
        return watch.hasSeen(key);
    }

    /** A member is right to refuse writes when the rude clients' data have filled it, so those are removed then. */
    private <A extends MessageLite> A write(Api.Method<A> method, MessageLite request) {
        return scene.find(name + " is served: " + method.name(), () -> {
            Connection.Answer<A> answer = scene.call(connection, method, request);
            if (answer.is(EtcdError.NO_SPACE)) {
                makeRoom();
            }
            return answer.response();
        });
    }

    private void makeRoom() {
        long revision =
                insist(Api.DELETE, Api.delete(Scene.SCRATCH)).getHeader().getRevision();
        scene.call(connection, Api.COMPACT, Api.compact(revision));
    }

    private <A extends MessageLite> A insist(Api.Method<A> method, MessageLite request) {
        return scene.find(
                name + " is served: " + method.name(),
                () -> scene.call(connection, method, request).response());
    }

    @Override
    public void close() {
        connection.close();
    }
}
