package dev.akkad.ctl.follow;

import dev.akkad.ctl.backup.run.Source;
import dev.akkad.ctl.client.ChangeFeed;
import dev.akkad.ctl.client.RpcException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * A {@link ChangeFeed} that catches up with a busy etcd. etcd sends a watcher that is behind at most 1,000 revisions
 * every 100 ms, and scans the whole backlog each time; that is slower than it writes. But one scan serves all its
 * watchers, so this feed opens one for each of the next thousands.
 */
final class StaggeredFeed implements AutoCloseable {
    private static final int SLICE = 1000;
    private static final int WATCHES_MAX = 24;
    /** A watcher that is only so far behind is probably served from memory. */
    private static final int BEHIND_MIN = 4 * SLICE;

    private record Slice(long first, ChangeFeed feed) {}

    private final Source source;
    private final Deque<Slice> later = new ArrayDeque<>();
    private ChangeFeed current;
    private long next;

    StaggeredFeed(Source source, long firstRevision) throws RpcException, InterruptedException {
        this.source = source;
        this.current = source.feed(firstRevision);
        this.next = firstRevision;
    }

    /** Opens watches for a backlog that ends at this revision. */
    void prefetch(long sourceRevision) throws RpcException, InterruptedException {
        if (later.isEmpty() && sourceRevision - next < BEHIND_MIN) {
            return;
        }
        long first = (later.isEmpty() ? next : later.getLast().first()) + SLICE;
        for (; first <= sourceRevision && later.size() < WATCHES_MAX; first += SLICE) {
            later.add(new Slice(first, source.feed(first)));
        }
    }

    /** As {@link ChangeFeed#poll}. */
    List<ChangeFeed.Revision> poll(Duration timeout)
            throws RpcException, ChangeFeed.GapException, InterruptedException {
        List<ChangeFeed.Revision> revisions = current.poll(timeout).stream()
                .filter(revision -> revision.number() >= next)
                .toList();
        next += revisions.size();
        while (!later.isEmpty() && later.getFirst().first() <= next) {
            current.close();
            current = later.removeFirst().feed();
        }
        return revisions;
    }

    @Override
    public void close() {
        current.close();
        later.forEach(slice -> slice.feed().close());
    }
}
