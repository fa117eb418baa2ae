package dev.akkad.base.heap;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One connection of a {@link Client}, with the reservations of its calls. Thread-safe. */
public final class Holder {
    final HeapPool pool;
    final Client client;
    final String address;
    final Tally held = new Tally();

    // A list of the reservations' own links, because a set would allocate for each call. Guarded by this.
    private @Nullable Reservation newest;
    private int reservations;
    private boolean isClosed;

    Holder(HeapPool pool, Client client, String address) {
        this.pool = pool;
        this.client = client;
        this.address = address;
    }

    /** It holds nothing yet. If the connection is closed, it never will. */
    public Reservation hold(Reservation.Owner owner) {
        Reservation reservation = new Reservation(this, owner);
        if (!link(reservation)) {
            reservation.close();
        }
        return reservation;
    }

    /** Call once a second, on the thread of the reservations' owners, so that those that stall are noticed. */
    public void onSecond() {
        reservations().forEach(Reservation::onSecond);
    }

    /** Returns all that the connection and its calls hold. */
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        reservations().forEach(Reservation::close);
        pool.reclaimer.remove(this);
    }

    public synchronized int reservationCount() {
        return reservations;
    }

    /** The newest first. */
    synchronized List<Reservation> reservations() {
        List<Reservation> all = new ArrayList<>(reservations);
        for (Reservation each = newest; each != null; each = each.older) {
            all.add(each);
        }
        return all;
    }

    private synchronized boolean link(Reservation reservation) {
        reservation.older = newest;
        if (newest != null) {
            newest.newer = reservation;
        }
        newest = reservation;
        reservations++;
        return !isClosed;
    }

    synchronized void unlink(Reservation reservation) {
        Reservation older = reservation.older;
        Reservation newer = reservation.newer;
        if (older != null) {
            older.newer = newer;
        }
        if (newer != null) {
            newer.older = older;
        } else {
            newest = older;
        }
        reservation.older = null;
        reservation.newer = null;
        reservations--;
    }

    void add(Budget budget, long bytes) {
        held.add(budget, bytes);
        client.held.add(budget, bytes);
        pool.add(budget, bytes);
    }
}
