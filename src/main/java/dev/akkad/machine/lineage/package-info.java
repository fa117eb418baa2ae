/**
 * Where data came from. Start with {@link dev.akkad.machine.lineage.Lineage}, the record, and then read {@link
 * dev.akkad.machine.lineage.Position#relationTo}, the one comparison. docs/internals/consensus.md has its cases.
 *
 * <p>Zero always means "not known", and never equals anything.
 */
@NullMarked
package dev.akkad.machine.lineage;

import org.jspecify.annotations.NullMarked;
