package dev.akkad.heap;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One connection of a {@link Client}, with the holdings of its calls. Thread-safe. */
public final class Holder {
    final HeapPool pool;
    final Client client;
    final String address;
    final Tally held = new Tally();

    // A list of the holdings' own links, because a set would allocate for each call. Guarded by this.
    private @Nullable Holding newest;
    private int holdings;
    private boolean isClosed;

    Holder(HeapPool pool, Client client, String address) {
        this.pool = pool;
        this.client = client;
        this.address = address;
    }

    /** It holds nothing yet. If the connection is closed, it never will. */
    public Holding hold(Holding.Owner owner) {
        Holding holding = new Holding(this, owner);
        if (!link(holding)) {
            holding.close();
        }
        return holding;
    }

    /** Call once a second, on the thread of the holdings' owners, so that those that stall are noticed. */
    public void onSecond() {
        holdings().forEach(Holding::onSecond);
    }

    /** Returns all that the connection and its calls hold. */
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        holdings().forEach(Holding::close);
        pool.reclaimer.remove(this);
    }

    public synchronized int holdingCount() {
        return holdings;
    }

    /** The newest first. */
    synchronized List<Holding> holdings() {
        List<Holding> all = new ArrayList<>(holdings);
        for (Holding each = newest; each != null; each = each.older) {
            all.add(each);
        }
        return all;
    }

    private synchronized boolean link(Holding holding) {
        holding.older = newest;
        if (newest != null) {
            newest.newer = holding;
        }
        newest = holding;
        holdings++;
        return !isClosed;
    }

    synchronized void unlink(Holding holding) {
        Holding older = holding.older;
        Holding newer = holding.newer;
        if (older != null) {
            older.newer = newer;
        }
        if (newer != null) {
            newer.older = older;
        } else {
            newest = older;
        }
        holding.older = null;
        holding.newer = null;
        holdings--;
    }

    void add(Budget budget, long bytes) {
        held.add(budget, bytes);
        client.held.add(budget, bytes);
        pool.add(budget, bytes);
    }
}
