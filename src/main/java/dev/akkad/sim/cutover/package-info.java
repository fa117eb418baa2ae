/**
 * Cut-overs under faults. {@link dev.akkad.sim.cutover.CutOvers} moves clients to another akkad cluster and back, and
 * {@link dev.akkad.sim.cutover.Takeovers} runs the real {@code CutOverProtocol} against a model of etcd.
 */
@NullMarked
package dev.akkad.sim.cutover;

import org.jspecify.annotations.NullMarked;
