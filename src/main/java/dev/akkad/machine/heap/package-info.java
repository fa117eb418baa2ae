/**
 * What the state machine takes of the heap. Start with {@link dev.akkad.machine.heap.HeapAccount}.
 *
 * <p>The figures differ between members, so they decide what is proposed, and never what an entry does. They assume
 * references of four bytes, as in a heap below 32 GiB. By them, {@code member.client.admission.HeapRoom} refuses a put.
 */
@NullMarked
package dev.akkad.machine.heap;

import org.jspecify.annotations.NullMarked;
