package dev.akkad.machine;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;

/** One layer of the apply chain: rejects a committed request or passes it to the next layer. */
@FunctionalInterface
interface Applier {
    Outcome apply(Request request);
}
