/**
 * The checks after the fault phase. {@link dev.akkad.sim.judge.Recovery} requires that the cluster serves again, and
 * {@link dev.akkad.sim.judge.Judge} then checks all that clients and watchers have observed.
 */
@NullMarked
package dev.akkad.sim.judge;

import org.jspecify.annotations.NullMarked;
