package dev.akkad.it.rude;

import java.time.Duration;

/** One thing that a client does, beside the others of its draw. What it opens stays open until the scene is cleared. */
interface Behaviour {
    /** On a slow machine, a behaviour that works in rounds begins nothing new after this time. */
    Duration TIME_MAX = Duration.ofMinutes(3);

    /** Runs before any client acts, while there is a majority. */
    default void prepare(Scene scene) {}

    /** Runs on a thread of its own, perhaps without a majority. It need not wait for its answers. */
    void act(Scene scene);
}
