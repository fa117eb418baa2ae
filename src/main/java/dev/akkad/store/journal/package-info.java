/**
 * The journal's format on disk, and its verification.
 *
 * <p>Start with {@link dev.akkad.store.journal.JournalLog}, the interface that the member and the simulation share.
 * {@link dev.akkad.store.journal.JournalFormat} encodes the records, and
 * {@link dev.akkad.store.journal.JournalVerification} checks them on opening.
 *
 * <ul>
 *   <li>Records are numbered without gaps, and each includes the checksum of the one before.
 *   <li>A mark record, written in the same batch, names the first and last live record.
 *   <li>A mark file outside LevelDB ({@link dev.akkad.store.journal.JournalMark}) repeats the last one, so that a lost
 *       tail is detected too.
 *   <li>Any mismatch is a {@link dev.akkad.store.journal.JournalDamagedException}: the member must be replaced.
 * </ul>
 */
@NullMarked
package dev.akkad.store.journal;

import org.jspecify.annotations.NullMarked;
