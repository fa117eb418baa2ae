/**
 * {@code akkadctl follow}: keeps a target equal to a running source, and cuts over. Read {@code Replicator} first, then
 * {@code CutOver}.
 *
 * <p>Replayed in order on a restored snapshot, each revision gets its old number, sub-revisions and versions. The
 * command stores nothing: all its state is in the two clusters, so it may be killed at any moment.
 */
@NullMarked
package dev.akkad.tools.follow;

import org.jspecify.annotations.NullMarked;
