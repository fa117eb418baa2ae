/**
 * What simulated clients ask. {@link dev.akkad.sim.workload.Workload} chooses a client's next action, and
 * {@link dev.akkad.sim.workload.Requests} converts it to a member's request.
 */
@NullMarked
package dev.akkad.sim.workload;

import org.jspecify.annotations.NullMarked;
