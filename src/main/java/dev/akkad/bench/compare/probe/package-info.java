/** Measures running servers from outside: their processor time, heap, pauses, disk traffic and starts. */
@NullMarked
package dev.akkad.bench.compare.probe;

import org.jspecify.annotations.NullMarked;
