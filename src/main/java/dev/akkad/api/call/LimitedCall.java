package dev.akkad.api.call;

import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.limit.Demand;
import dev.akkad.api.limit.LimitMeter;
import dev.akkad.api.limit.Throttle;
import dev.akkad.machine.wire.GrpcCode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds a call until its rules let it pass, and refuses it after a second or half its deadline. Even a hopeless call
 * waits that long, because a client that retries at once would otherwise flood faster. On the call's event loop.
 */
final class LimitedCall {
    private static final long WAIT_MILLIS_MAX = 1000;
    private static final long NO_TIMER = -1;

    private final GrpcCall call;
    private final Loop loop;
    private final ClientLimits limits;
    private final String client;
    private final int bytes;
    private final List<Throttle.Ticket> tickets;
    private @Nullable Wait waiting;
    private long timer = NO_TIMER;
    private long delayedNanos;
    private int next;
    private boolean wasOver;

    private record Wait(Throttle.Ticket ticket, long sinceNanos, long untilNanos, Runnable proceed) {}

    LimitedCall(GrpcCall call, ClientLimits limits, Demand demand) {
        this.call = call;
        this.loop = call.loop();
        this.limits = limits;
        this.client = demand.client();
        this.bytes = demand.bytes();
        this.tickets = limits.tickets(demand, loop.nanos());
        if (!demand.ranges().isEmpty()) {
            call.record().onKey(demand.ranges().get(0).key());
        }
    }

    /** Runs {@code proceed} now or later, or refuses the call. */
    void admit(long deadlineMillis, Runnable proceed) {
        pass(loop.nanos() + TimeUnit.MILLISECONDS.toNanos(Math.min(WAIT_MILLIS_MAX, deadlineMillis / 2)), proceed);
    }

    private void pass(long untilNanos, Runnable proceed) {
        long now = loop.nanos();
        while (next < tickets.size()) {
            Throttle.Ticket ticket = tickets.get(next++);
            if (ticket.tryPass(now) > 0) {
                wasOver = true;
                if (!ticket.rule().isDryRun()) {
                    begin(new Wait(ticket, now, untilNanos, proceed));
                    return;
                }
                count(ticket, LimitMeter.Action.DRY_RUN);
            }
        }
        proceed.run();
    }

    private void begin(Wait wait) {
        if (limits.room().enter(client, bytes)) {
            waiting = wait;
            wait.ticket().enqueue(() -> loop.inbox().execute(this::retry));
            retry();
        } else {

            refuse(wait.ticket());
        }
    }

    private void retry() {
        Wait wait = waiting;
        if (wait == null) {
            return;
        }
        long now = loop.nanos();
        long nanos = wait.ticket().tryPass(now);
        if (nanos == 0) {
            stopWaiting();
            count(wait.ticket(), LimitMeter.Action.DELAYED);
            pass(wait.untilNanos(), wait.proceed());
        } else if (now >= wait.untilNanos()) {
            refuse(wait.ticket());
        } else {
            cancelTimer();
            timer = loop.after(
                    1 + TimeUnit.NANOSECONDS.toMillis(Math.min(nanos, wait.untilNanos() - now)), this::retry);
        }
    }

    private void refuse(Throttle.Ticket ticket) {
        count(ticket, LimitMeter.Action.REFUSED);
        call.refuseOverLimit();
    }

    private void count(Throttle.Ticket ticket, LimitMeter.Action action) {
        limits.meter().count(ticket.rule(), action, client, loop.nanos());
    }

    private void stopWaiting() {
        if (waiting != null) {
            delayedNanos += loop.nanos() - waiting.sinceNanos();
            waiting = null;
            cancelTimer();
            limits.room().leave(client, bytes);
        }
    }

    private void cancelTimer() {
        if (timer != NO_TIMER) {
            loop.cancel(timer);
            timer = NO_TIMER;
        }
    }

    long delayedNanos() {
        return delayedNanos;
    }

    void onEnd(GrpcCode code) {
        stopWaiting();
        if (wasOver) {
            call.record().onLimited(delayedNanos);
        }
        boolean isAnswered = code != GrpcCode.CANCELLED && code != GrpcCode.DEADLINE_EXCEEDED;
        for (Throttle.Ticket ticket : tickets) {
            ticket.close(call.record().sentBytes(), isAnswered, loop.nanos());
        }
    }
}
