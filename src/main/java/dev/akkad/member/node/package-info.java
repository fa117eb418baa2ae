/**
 * Assembles a member from its actors and implements {@link dev.akkad.member.Member} on top of them.
 *
 * <p>Start with {@link dev.akkad.member.node.MemberNode}, where every client request enters, then {@link
 * dev.akkad.member.node.MemberGuardian}, which spawns the actors. {@link dev.akkad.member.node.HostedMember} joins the
 * two for any host. {@link dev.akkad.member.node.MemberSystem} is the host in production, with {@code Remoting} for the
 * Akka Cluster. {@code AuthorizedMember} and {@code GuardedWatch} add authorization; {@code PeerRouter} dispatches
 * messages from peers.
 *
 * <p>Everything that clients wait for is kept in {@link dev.akkad.member.node.MemberContext}, outside the actors, so it
 * survives their restarts. Each actor gets only the parts that it uses.
 *
 * <p>Calls never block. Until the store is open they are held, and authentication counts as enabled.
 *
 * <p>Clock, random generator and request ids are injected, and disk and network are reached through ports, so that the
 * simulation can drive the same actors from a seed on one thread. Only {@code MemberSystem} chooses the real ones.
 */
@NullMarked
package dev.akkad.member.node;

import org.jspecify.annotations.NullMarked;
