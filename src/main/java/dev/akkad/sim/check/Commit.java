package dev.akkad.sim.check;

import java.util.List;

/**
 * What really changed at one revision.
 *
 * @param changes in the order of the transaction, without deletes of absent keys
 */
public record Commit(long revision, List<Action.Change> changes) {}
