/**
 * Runs in which members lose their data and the real autopilot must repair the cluster. Start with
 * {@link dev.akkad.sim.autopilot.AutopilotRun}.
 */
@NullMarked
package dev.akkad.sim.autopilot;

import org.jspecify.annotations.NullMarked;
