package dev.akkad.machine;

/** One layer of the apply chain: rejects a committed request or passes it to the next layer. */
@FunctionalInterface
interface Applier {
    Outcome apply(Request request);
}
