/**
 * Admits a write to the log, or refuses it for overload or for lack of memory or disk space. Start with
 * {@link dev.akkad.member.client.admission.Admission}, which asks {@code HeapRoom} and {@code EntryCheck}.
 *
 * <p>All of this happens before the write is proposed, because every member must apply a committed entry alike.
 */
@NullMarked
package dev.akkad.member.client.admission;

import org.jspecify.annotations.NullMarked;
