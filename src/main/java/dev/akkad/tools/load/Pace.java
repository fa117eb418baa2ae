package dev.akkad.tools.load;

/** When the requests of an even stream are due. The times are fixed beforehand: a slow answer moves none of them. */
final class Pace {
    private final long firstNanos;
    private final double intervalNanos;
    private final Alarm alarm;
    private long taken;

    /** Runs a task later, on the lane's thread. */
    interface Alarm {
        void set(long delayNanos, Task task);
    }

    /** What an alarm runs. */
    interface Task {
        void run(long nowNanos);
    }

    /** The part of a stream of {@code perSecond} requests that falls to one of several lanes, which take turns. */
    Pace(long startNanos, double perSecond, int lane, int lanes, Alarm alarm) {
        this.firstNanos = startNanos + Math.round(lane * 1e9 / perSecond);
        this.intervalNanos = lanes * 1e9 / perSecond;
        this.alarm = alarm;
    }

    /** When the next request is due. */
    long dueNanos() {
        return firstNanos + Math.round(taken * intervalNanos);
    }

    void take() {
        taken++;
    }

    /** The requests due before this time that have not been taken. */
    long leftBefore(long nanos) {
        return dueNanos() - nanos >= 0 ? 0 : (long) Math.ceil((nanos - firstNanos) / intervalNanos) - taken;
    }

    Alarm alarm() {
        return alarm;
    }
}
