/**
 * Lets one of two voters go on alone, by a claim in their witness. Read {@code PairRules} first, which has the
 * decisions. {@code PairKeeper} gathers their {@code Facts} and acts. What Raft itself allows is in {@code raft.Pair}.
 *
 * <p>Time decides only when a member tries something, never whether that is safe. No request waits for the witness.
 */
@NullMarked
package dev.akkad.member.consensus.pair;

import org.jspecify.annotations.NullMarked;
