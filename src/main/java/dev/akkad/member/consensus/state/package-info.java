/**
 * What {@code RaftMember} publishes to other threads, and what survives its restarts. Start with
 * {@link dev.akkad.member.consensus.state.RaftState}. Only the writer is given the {@code Mutable} class.
 */
@NullMarked
package dev.akkad.member.consensus.state;

import org.jspecify.annotations.NullMarked;
