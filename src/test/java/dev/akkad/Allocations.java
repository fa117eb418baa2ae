package dev.akkad;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Counts heap allocations, which unlike times do not depend on the machine's load. */
public final class Allocations {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Allocations() {}

    /** The bytes that this thread allocates in a second run of {@code work}; the first loads its classes. */
    public static long of(Runnable work) {
        work.run();
        long before = THREADS.getCurrentThreadAllocatedBytes();
        work.run();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
