package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.tools.client.ChangeFeed;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link ChangeFeed} that catches up with a busy etcd. etcd sends a watcher that is behind at most 1,000 revisions
 * every 100 ms, and scans the whole backlog each time; that is slower than it writes. But one scan serves all its
 * watchers, so this feed opens one for each of the next thousands. It closes them before it returns their revisions,
 * because etcd queues what a watcher does not read.
 */
final class StaggeredFeed implements AutoCloseable {
    private static final int SLICE = 1000;
    private static final int SLICES_MAX = 48;
    private static final long ROUND_BYTES = 64L << 20;
    /** A watcher that is only so far behind is probably served from memory. */
    private static final int BEHIND_MIN = 8 * SLICE;

    private final Source source;
    private @Nullable ChangeFeed live;
    private long next;
    private long slices = 4;

    StaggeredFeed(Source source, long firstRevision) {
        this.source = source;
        this.next = firstRevision;
    }

    /** As {@link ChangeFeed#poll}. @param backlogEnd a revision that the source has; 0 = use one watch only */
    List<ChangeFeed.Revision> poll(Duration timeout, long backlogEnd)
            throws RpcException, ChangeFeed.GapException, InterruptedException {
        if (backlogEnd - next >= BEHIND_MIN) {
            close();
            return fetch(Math.min(slices, (backlogEnd - next) / SLICE), timeout);
        }
        if (live == null) {
            live = source.feed(next);
        }
        List<ChangeFeed.Revision> revisions = live.poll(timeout);
        next += revisions.size();
        return revisions;
    }

    private List<ChangeFeed.Revision> fetch(long count, Duration timeout)
            throws RpcException, ChangeFeed.GapException, InterruptedException {
        Deque<ChangeFeed> feeds = new ArrayDeque<>();
        List<ChangeFeed.Revision> revisions = new ArrayList<>();
        long bytes = 1;
        try {
            while (feeds.size() < count) {
                feeds.add(source.feed(next + (long) SLICE * feeds.size()));
            }
            for (long end = next + SLICE; !feeds.isEmpty() && bytes < 2 * ROUND_BYTES; end += SLICE) {
                while (next < end) {
                    for (ChangeFeed.Revision revision : feeds.getFirst().poll(timeout)) {
                        if (revision.number() == next) {
                            revisions.add(revision);
                            bytes += revision.events().stream()
                                    .mapToLong(Event::getSerializedSize)
                                    .sum();
                            next++;
                        }
                    }
                }
                feeds.removeFirst().close();
            }
        } finally {
            feeds.forEach(ChangeFeed::close);
        }
        slices = Math.max(1, Math.min(SLICES_MAX, ROUND_BYTES * revisions.size() / bytes / SLICE));
        return revisions;
    }

    @Override
    public void close() {
        if (live != null) {
            live.close();
            live = null;
        }
    }
}
