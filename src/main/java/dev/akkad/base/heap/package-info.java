/**
 * The plan of a member's heap, and the pool from which everything draws that clients make a member hold.
 *
 * <p>Start with {@link dev.akkad.base.heap.HeapPlan}, which has every fraction of the heap and a worked example. {@link
 * dev.akkad.base.heap.HeapPool} counts what is in use, in three steps:
 *
 * <pre>
 *  HeapPool ── Client ──────────── Holder ────────── Reservation
 *  a member    an address or a     one connection    one call, or the
 *              certificate's name                    connection itself
 * </pre>
 *
 * <p>When a {@link dev.akkad.base.heap.Budget} is full, {@link dev.akkad.base.heap.Reclaimer} decides who gives way.
 *
 * <p>No other package divides the heap. What the data take is counted in {@code machine.heap}. Nothing here has a
 * clock: time passes as the client port calls {@link dev.akkad.base.heap.Holder#onSecond}. A put for which the data
 * have no room is refused by {@code member.client.admission.HeapRoom}.
 */
@NullMarked
package dev.akkad.base.heap;

import org.jspecify.annotations.NullMarked;
