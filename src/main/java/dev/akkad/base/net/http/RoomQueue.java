package dev.akkad.base.net.http;

import java.util.ArrayList;
import java.util.List;

/**
 * The streams of one connection that wait for room in their window or in the socket. They take turns: a stream that has
 * been served waits again behind all that have not, so a download cannot starve the keep-alives beside it.
 */
public final class RoomQueue {
    public interface Waiter {
        /** Sends if there is room. Returns false if it must keep its place. */
        boolean offerRoom();
    }

    private List<Waiter> waiting = new ArrayList<>();
    private boolean isOffering;
    private boolean isOfferDue;

    public void add(Waiter waiter) {
        waiting.add(waiter);
    }

    /** Call whenever there may be more room. A waiter may cause that too. */
    void offer() {
        isOfferDue = true;
        if (isOffering) {
            return;
        }
        isOffering = true;
        try {
            while (isOfferDue && !waiting.isEmpty()) {
                isOfferDue = false;
                offerOnce();
            }
        } finally {
            isOffering = false;
        }
    }

    private void offerOnce() {
        List<Waiter> round = waiting;
        waiting = new ArrayList<>();
        round.removeIf(Waiter::offerRoom);
        round.addAll(waiting);
        waiting = round;
    }
}
