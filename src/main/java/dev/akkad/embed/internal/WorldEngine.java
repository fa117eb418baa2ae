package dev.akkad.embed.internal;

import java.util.Optional;

/** Simulated worlds, implemented behind the engine's class loader. */
public interface WorldEngine {
    String SEED_PROPERTY = "akkad.worlds.seed";
    String COUNT_PROPERTY = "akkad.worlds.count";

    /**
     * @param classes finds the test's classes, which each world loads anew
     * @param name of the test method
     * @param set settings, as the annotation has them
     * @param isOneSeed whether one world was asked for, perhaps in a debugger
     */
    record Plan(ClassLoader classes, String name, String set, boolean isOneSeed, Body body) {}

    /** The test method. */
    interface Body {
        /**
         * @param world a {@code dev.akkad.embed.sim.World}
         * @return the tear-down methods
         */
        Runnable run(ClassLoader ofTheWorld, Object world) throws Exception;
    }

    /** The worlds of one test method. */
    interface Sweep {
        /**
         * Returns the failed assumption, if one skips that world. It then covers nothing.
         *
         * @throws AssertionError with the explanation, if that world fails
         */
        Optional<RuntimeException> run(long seed) throws InterruptedException;

        /** What happened in the worlds so far. */
        String summary();

        /** @throws AssertionError if too little has happened to have tested the program */
        void requireCoverage();
    }

    /** @throws IllegalArgumentException if the settings are not understood */
    Sweep sweep(Plan plan);
}
