/**
 * One member of a cluster, as a tree of actors. Four of them do its work:
 *
 * <ul>
 *   <li>{@code consensus.RaftMember} elects a leader, and replicates the log.
 *   <li>{@code keyspace.KeyspaceActor} applies the log to the keys.
 *   <li>{@code lease.LeaseManager} renews leases, and lets them expire.
 *   <li>{@code watch.WatchSession} serves one stream of watches.
 * </ul>
 *
 * <p>{@code node.MemberGuardian} starts them. They reach other members through {@code peer}, and run on
 * {@code runtime}. {@code membership} decides who belongs to the cluster, {@code auth} who is calling, and
 * {@code health} what is wrong.
 *
 * <p>This package itself holds what a member offers to the client port. Start with {@link dev.akkad.member.Member}.
 * Every call is thread-safe and returns at once, and its {@link dev.akkad.member.Reply} is completed exactly once.
 */
@NullMarked
package dev.akkad.member;

import org.jspecify.annotations.NullMarked;
