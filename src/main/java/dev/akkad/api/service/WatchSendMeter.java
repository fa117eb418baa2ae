package dev.akkad.api.service;

import dev.akkad.member.client.WatchListener.WatchResponse;
import dev.akkad.member.health.meter.WatchMeters;

/**
 * Times the responses of one watch stream, from the session's hand-over until they are encoded and written. On the loop
 * only.
 *
 * <p>A fragmented response counts once, with the sum of its fragments' times. Waiting for credit between them is
 * excluded: a slow client shows in the slow-watcher and pending-event metrics instead.
 */
final class WatchSendMeter {
    private final WatchMeters meters;
    /** Totals of the earlier fragments. */
    private long partsNanos;

    private int partsEvents;

    WatchSendMeter(WatchMeters meters) {
        this.meters = meters;
    }

    void onSent(WatchResponse response, long tookNanos) {
        if (response.created() || response.canceled()) {
            meters.controlSends.add(tookNanos);
        } else if (response.events().isEmpty()) {
            meters.progressSends.add(tookNanos);
        } else {
            onEvents(response, tookNanos);
        }
    }

    private void onEvents(WatchResponse response, long tookNanos) {
        long nanos = partsNanos + tookNanos;
        int events = partsEvents + response.events().size();
        if (response.fragment() && response.rest() == null) {
            partsNanos = nanos;
            partsEvents = events;
            return;
        }
        partsNanos = 0;
        partsEvents = 0;
        meters.eventSends.add(nanos);
        meters.sendsPerEvent.add(nanos / events);
    }
}
