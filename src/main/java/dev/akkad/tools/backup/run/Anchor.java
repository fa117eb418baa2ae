package dev.akkad.tools.backup.run;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.print.Prefixes;
import java.io.IOException;
import java.util.List;

/**
 * Makes sure that a connection still leads to the same history. Behind a proxy it can outlive the cluster, and the
 * watch then goes on with the revisions of another one. Thread-safe.
 */
final class Anchor {
    /** A larger value is not worth reading again. */
    private static final int VALUE_BYTES_MAX = 1 << 16;

    static final class ReplacedException extends IOException {
        private static final long serialVersionUID = 1L;

        ReplacedException(String evidence) {
            super("the cluster behind this connection was replaced: " + evidence);
        }
    }

    private volatile Origin origin;
    private volatile Change last;

    Anchor(Origin origin, Change last) {
        this.origin = origin;
        this.last = last;
    }

    Origin origin() {
        return origin;
    }

    void moveTo(Change next) {
        last = next;
    }

    void requireCluster(long clusterId) throws ReplacedException {
        requireOrigin(new Origin(clusterId, origin.lineage()));
    }

    /** Also learns a history id that a new cluster did not have yet. */
    void requireOrigin(Origin found) throws ReplacedException {
        if (found.differsFrom(origin)) {
            throw new ReplacedException("it was " + origin + ", and is " + found);
        }
        if (found.hasHistory()) {
            origin = found;
        }
    }

    /** The cluster must still have the last revision that was received from it. */
    void require(Source source) throws ReplacedException, RpcException, InterruptedException {
        Change known = last;
        Event event = known.getEventsCount() == 0 ? null : known.getEvents(known.getEventsCount() - 1);
        KeyValue kv = event == null ? KeyValue.newBuilder().setKey(Prefixes.ALL).build() : event.getKv();
        boolean isLarge = kv.getValue().size() > VALUE_BYTES_MAX;
        RangeResponse found;
        try {
            found = source.read(RangeRequest.newBuilder()
                    .setKey(kv.getKey())
                    .setRevision(known.getRevision())
                    .setKeysOnly(isLarge));
        } catch (RpcException e) {
            if (e.text().equals(EtcdError.FUTURE_REVISION.text())) {
                throw (ReplacedException)
                        new ReplacedException("it went back from revision " + known.getRevision()).initCause(e);
            } else if (!e.isCompacted()) {
                throw e;
            }
            return;
        }
        requireCluster(found.getHeader().getClusterId());
        if (event != null && !isResultOf(event, found.getKvsList(), isLarge)) {
            throw new ReplacedException("its revision " + known.getRevision() + " is another change");
        }
    }

    private static boolean isResultOf(Event event, List<KeyValue> found, boolean isKeyOnly) {
        if (event.getType() == Event.EventType.DELETE || found.isEmpty()) {
            return event.getType() == Event.EventType.DELETE && found.isEmpty();
        }
        return isKeyOnly
                ? found.get(0).getModRevision() == event.getKv().getModRevision()
                : found.get(0).equals(event.getKv());
    }
}
