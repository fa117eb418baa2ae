/**
 * The rules that decide who belongs to this cluster. Each leads from named facts to a decision, and its caller acts.
 * docs/internals/consensus.md explains them.
 *
 * <ul>
 *   <li>{@link dev.akkad.member.membership.belonging.PeerRules}: whose messages a member takes.
 *   <li>{@link dev.akkad.member.membership.belonging.FounderRules}: what becomes of a founder that starts without data.
 *   <li>{@link dev.akkad.member.membership.belonging.ForcingRules}: what becomes of the members that a forcing has
 *       removed.
 *   <li>{@link dev.akkad.member.membership.belonging.JoinRules}: whom the leader gives a place.
 * </ul>
 */
@NullMarked
package dev.akkad.member.membership.belonging;

import org.jspecify.annotations.NullMarked;
