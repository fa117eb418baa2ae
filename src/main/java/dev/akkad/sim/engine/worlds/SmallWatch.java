package dev.akkad.sim.engine.worlds;

import dev.akkad.embed.internal.Wire;
import dev.akkad.embed.sim.Etcd;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A watch of {@link SmallClient}. When its stream breaks, it goes on at any member after the last revision it has. */
final class SmallWatch implements Etcd.Changes, Wire.Listener {
    /** A member without a leader ends the stream, instead of staying silent. */
    private static final Wire.Head HEAD =
            new Wire.Head("etcdserverpb.Watch/Watch", Map.of("hasleader", "true"), Wire.NO_DEADLINE, true);

    private final Guest process;
    private final String prefix;
    /** Empty: the watch is over. */
    private final BlockingQueue<List<Etcd.Entry>> revisions = new LinkedBlockingQueue<>();

    private Wire.@Nullable Call stream;
    private long next;
    private @Nullable String ending;

    private SmallWatch(Guest process, String prefix, long next) {
        this.process = process;
        this.prefix = prefix;
        this.next = next;
    }

    /** "From now" is taken from a linearizable read: the member that serves the stream may be behind. */
    static SmallWatch open(Guest process, String prefix, long from) {
        SmallWatch watch = new SmallWatch(process, prefix, from > 0 ? from : currentRevision(process) + 1);
        watch.dial();
        return watch;
    }

    private static long currentRevision(Guest process) {
        SmallClient own = new SmallClient(process);
        own.get("revision");
        return own.revision();
    }

    private void dial() {
        WatchCreateRequest.Builder create = WatchCreateRequest.newBuilder()
                .setKey(SmallClient.begin(prefix))
                .setRangeEnd(SmallClient.end(prefix))
                .setStartRevision(next);
        stream = process.open(HEAD, this);
        stream.send(WatchRequest.newBuilder().setCreateRequest(create).build().toByteArray());
    }

    @Override
    public void onMessage(byte[] message) {
        WatchResponse response = SmallClient.parse(WatchResponse.parser(), message);
        if (response.getCanceled()) {
            end(
                    response.getCompactRevision() > 0
                            ? GrpcErrors.of(EtcdError.COMPACTED).text()
                            : response.getCancelReason());
            return;
        }
        response.getEventsList().stream()
                .map(event -> SmallClient.entry(event.getKv()))
                .collect(Collectors.groupingBy(Etcd.Entry::revision, TreeMap::new, Collectors.toUnmodifiableList()))
                .forEach((revision, changes) -> {
                    revisions.add(changes);
                    next = revision + 1;
                });
    }

    @Override
    public void onEnd(int code, String text) {
        if (ending == null) {
            process.sleep(SmallClient.RETRY_PAUSE);
        }
        if (ending == null) {
            dial();
        }
    }

    @Override
    public List<Etcd.Entry> next() {
        try {
            List<Etcd.Entry> changes = revisions.take();
            if (changes.isEmpty()) {
                revisions.add(changes);
                throw new Etcd.Refused(String.valueOf(ending));
            }
            return changes;
        } catch (InterruptedException e) {
            throw Guest.interrupted(e);
        }
    }

    @Override
    public void close() {
        end("the watch is closed");
    }

    private void end(String reason) {
        if (ending == null && stream != null) {
            ending = reason;
            revisions.add(List.of());
            stream.cancel();
        }
    }
}
