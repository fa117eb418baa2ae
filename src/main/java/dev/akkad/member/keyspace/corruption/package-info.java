/**
 * Finds corrupt data. {@link dev.akkad.member.keyspace.corruption.CorruptionChecks} compares hashes between members,
 * and {@code HashVerdict} decides which of them has diverged. {@link dev.akkad.member.keyspace.corruption.Scrubber}
 * verifies this member's stored values against their checksums.
 */
@NullMarked
package dev.akkad.member.keyspace.corruption;

import org.jspecify.annotations.NullMarked;
