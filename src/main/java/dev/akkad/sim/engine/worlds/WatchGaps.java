package dev.akkad.sim.engine.worlds;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.sim.check.CommittedHistory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the changes between what a process has read or watched of a range, and the start of its next watch. */
final class WatchGaps {
    private record View(String process, ByteString key, ByteString end) {}

    private final CommittedHistory<KeyValue> history;
    private final Map<View, Long> seenUpTo = new HashMap<>();

    WatchGaps(CommittedHistory<KeyValue> history) {
        this.history = history;
    }

    /** Returns the missed changes, if the answer begins a watch. */
    List<KeyValue> heard(String process, Message request, Message response) {
        if (request instanceof RangeRequest range && response instanceof RangeResponse found) {
            long revision = range.getRevision() > 0
                    ? range.getRevision()
                    : found.getHeader().getRevision();
            seenUpTo.put(new View(process, range.getKey(), range.getRangeEnd()), revision);
        } else if (request instanceof WatchRequest watch && response instanceof WatchResponse watched) {
            WatchCreateRequest create = watch.getCreateRequest();
            View view = new View(process, create.getKey(), create.getRangeEnd());
            watched.getEventsList()
                    .forEach(event -> seenUpTo.merge(view, event.getKv().getModRevision(), Math::max));
            if (watched.getCreated() && create.getFiltersCount() == 0) {
                long start = create.getStartRevision();
                return skipTo(view, start > 0 ? start - 1 : watched.getHeader().getRevision());
            }
        }
        return List.of();
    }

    private List<KeyValue> skipTo(View view, long revision) {
        long seen = seenUpTo.getOrDefault(view, revision);
        seenUpTo.merge(view, revision, Math::max);
        return history.changesAfter(seen)
                .takeWhile(change -> change.getModRevision() <= revision)
                .filter(change -> AnswerCheck.covers(view.key(), view.end(), change.getKey()))
                .toList();
    }

    void processEnded(String process) {
        seenUpTo.keySet().removeIf(view -> view.process().equals(process));
    }
}
