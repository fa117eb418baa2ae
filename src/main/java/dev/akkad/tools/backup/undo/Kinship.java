package dev.akkad.tools.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Prefixes;
import dev.akkad.tools.session.Session;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells by content whether a backup at a revision is the cluster's past: a key that the cluster has not written since
 * must be the same in both. It samples the keys that the backup wrote last, and those that the cluster lists first.
 */
final class Kinship {
    private static final int SAMPLES = 100;

    private final Session session;
    private final long revision;
    private final Map<ByteString, KeyValue> unchanged = new HashMap<>();
    private final Deque<KeyValue> newest = new ArrayDeque<>();

    Kinship(Session session, long revision) throws Failure, InterruptedException {
        this.session = session;
        this.revision = revision;
        read(RangeRequest.newBuilder()
                        .setKey(Prefixes.ALL)
                        .setRangeEnd(Prefixes.ALL)
                        .setLimit(SAMPLES))
                .stream()
                .filter(kv -> kv.getModRevision() <= revision)
                .forEach(kv -> unchanged.put(kv.getKey(), kv));
    }

    /** Takes each key of the backup, oldest first. */
    void add(KeyValue stored) {
        unchanged.remove(stored.getKey(), stored);
        newest.add(stored);
        if (newest.size() > SAMPLES) {
            newest.remove();
        }
    }

    /** A key that shows two histories. */
    Optional<ByteString> contradiction() throws Failure, InterruptedException {
        for (KeyValue stored : newest) {
            for (KeyValue live : read(RangeRequest.newBuilder().setKey(stored.getKey()))) {
                boolean fits = live.getModRevision() <= revision
                        ? live.equals(stored)
                        : live.getCreateRevision() > revision || live.getCreateRevision() == stored.getCreateRevision();
                if (!fits) {
                    return Optional.of(live.getKey());
                }
            }
        }
        return unchanged.keySet().stream().findFirst();
    }

    /** A user who may write only the prefix sees less evidence. */
    private List<KeyValue> read(RangeRequest.Builder request) throws Failure, InterruptedException {
        try {
            return session.call(KvCalls.RANGE, request.build()).getKvsList();
        } catch (Failure e) {
            if (e.getCause() instanceof RpcException cause && cause.text().equals(EtcdError.PERMISSION_DENIED.text())) {
                return List.of();
            }
            throw e;
        }
    }
}
