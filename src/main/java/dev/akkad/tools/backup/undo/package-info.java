/**
 * {@code akkadctl undo}. Start with {@code Plan}, which compares three states of a prefix.
 *
 * <p>Each key is written by its own guarded transaction, because Kubernetes expects one object per revision.
 */
@NullMarked
package dev.akkad.tools.backup.undo;

import org.jspecify.annotations.NullMarked;
