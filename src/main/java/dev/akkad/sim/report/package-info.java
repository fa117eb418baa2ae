/**
 * The outputs of a run. Start with {@link dev.akkad.sim.report.Report}. {@code Findings} collects the violations,
 * {@code Tally} counts events, and a {@code Trace} receives them as they happen.
 */
@NullMarked
package dev.akkad.sim.report;

import org.jspecify.annotations.NullMarked;
