package dev.akkad.tools.cli.command.keys;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.WatchStream;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The revisions at which a key changed. Only a watch reveals those of deletions.
 *
 * @param from they are complete from here on: the last compaction, or 1
 */
public record KeyRevisions(long from, NavigableSet<Long> revisions) {
    public static KeyRevisions ofChanges(Session session, ByteString key, Deadline deadline)
            throws Failure, InterruptedException {
        return read(session, WatchCreateRequest.newBuilder().setKey(key), 1, deadline);
    }

    static KeyRevisions ofDeletions(Session session, ByteString key) throws Failure, InterruptedException {
        return read(
                session,
                WatchCreateRequest.newBuilder().setKey(key).addFilters(WatchCreateRequest.FilterType.NOPUT),
                1,
                session.deadline());
    }

    private static KeyRevisions read(Session session, WatchCreateRequest.Builder create, long from, Deadline deadline)
            throws Failure, InterruptedException {
        BlockingQueue<Object> received = new LinkedBlockingQueue<>();
        NavigableSet<Long> found = new TreeSet<>();
        try (WatchStream watch = WatchStream.open(session.client(), received::add, received::add, warning -> {})) {
            watch.create(create.setStartRevision(from).build());
            for (; !deadline.isOver(); watch.requestProgress()) {
                Object next = received.poll(50, TimeUnit.MILLISECONDS);
                if (next instanceof RpcException failure) {
                    throw Session.failure(Failure.ERROR, failure);
                }
                if (next instanceof WatchResponse response) {
                    if (response.getCompactRevision() > from) {
                        return read(session, create, response.getCompactRevision(), deadline);
                    }
                    if (response.getCanceled()) {
                        throw Failure.error("watch was canceled (" + response.getCancelReason() + ")");
                    }
                    if (response.getEventsCount() == 0) {
                        return new KeyRevisions(from, found);
                    }
                    response.getEventsList()
                            .forEach(event -> found.add(event.getKv().getModRevision()));
                }
            }
        }
        throw Failure.error("context deadline exceeded")
                .withHint("akkadctl: the search for deletions needs a longer --command-timeout");
    }
}
