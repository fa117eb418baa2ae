/**
 * Membership changes on their way into the log. {@link dev.akkad.member.membership.MembershipChangeForwarder} takes a
 * client's change to the leader, where {@link dev.akkad.member.membership.MemberChanges} authorizes and validates it
 * once.
 *
 * <p>The subpackages decide who belongs to a cluster, and carry out joins, recoveries and the rules of autopilot.
 */
@NullMarked
package dev.akkad.member.membership;

import org.jspecify.annotations.NullMarked;
