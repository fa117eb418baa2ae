/**
 * Measures running servers from outside: their processor time, heap, pauses, disk traffic and starts. The probes are
 * independent of each other, and {@code ProcessorProbe} is a typical one.
 */
@NullMarked
package dev.akkad.bench.compare.probe;

import org.jspecify.annotations.NullMarked;
