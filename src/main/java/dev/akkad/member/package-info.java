/**
 * One member of a cluster, as a tree of actors under {@link dev.akkad.member.MemberGuardian}. Four of them do its work:
 *
 * <ul>
 *   <li>{@code consensus.RaftMember} elects a leader, and replicates the log.
 *   <li>{@code keyspace.KeyspaceActor} applies the log to the keys.
 *   <li>{@code lease.LeaseManager} renews leases, and lets them expire.
 *   <li>{@code watch.WatchSession} serves one stream of watches.
 * </ul>
 *
 * <p>Calls reach them through {@code client}, and other members through {@code peer}. {@code membership} decides who
 * belongs to the cluster, and {@code health} says what is wrong. All run on {@code runtime}.
 *
 * <p>This package itself starts and ends a member. {@link dev.akkad.member.HostedMember} assembles one for any host,
 * and {@link dev.akkad.member.MemberSystem} is the host in production. Only that class chooses the real clock, random
 * generator, disk and network, so that the simulation can drive the same actors from a seed on one thread.
 */
@NullMarked
package dev.akkad.member;

import org.jspecify.annotations.NullMarked;
