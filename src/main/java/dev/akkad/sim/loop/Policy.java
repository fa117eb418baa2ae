package dev.akkad.sim.loop;

/** How the loop picks among ready tasks. Real threads could produce each order; each finds different bugs. */
public enum Policy {
    /** A random task. */
    UNIFORM,
    /** The oldest task. */
    FIFO,
    /** Usually the newest task, so some starve. */
    LIFO,
    /** Tasks of one favoured host first; the favourite changes now and then, so the others wait long. */
    PRIORITY
}
