/**
 * The journal on disk: a row of LevelDBs, its segments.
 *
 * <p>Start with {@link dev.akkad.store.journal.JournalLog}, the interface that the member and the simulation share.
 * {@link dev.akkad.store.journal.Segments} writes the records, and
 * {@link dev.akkad.store.journal.JournalVerification} checks them on opening.
 *
 * <ul>
 *   <li>Records are numbered without gaps, and each includes the checksum of the one before, across segments.
 *   <li>A mark record, written in the same batch, names the first and last live record.
 *   <li>A mark file outside LevelDB ({@link dev.akkad.store.journal.JournalMark}) repeats the last one, so that a lost
 *       tail is detected too.
 *   <li>A segment's name is synced, then a mark file that names it, and only then is it written. It is removed only
 *       after a synced mark has passed it. Once closed, it is never changed.
 *   <li>Any mismatch is a {@link dev.akkad.store.journal.JournalDamagedException}: the member must be replaced.
 * </ul>
 */
@NullMarked
package dev.akkad.store.journal;

import org.jspecify.annotations.NullMarked;
