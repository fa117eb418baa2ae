/**
 * Artery, behind the peer port: it carries the Akka Cluster. It
 * connects only members of the same {@link dev.akkad.member.peer.remote.ArteryMode}.
 *
 * <p>Start with {@link dev.akkad.member.peer.remote.PeerTransport}, the contract of every transport.
 * {@link dev.akkad.member.peer.remote.RemoteConfig} configures the ActorSystem, which holds none of the member's own
 * actors and may be replaced at any time; {@link dev.akkad.member.peer.remote.ClusterJoiner} maintains the cluster, and
 * {@link dev.akkad.member.peer.remote.ClusterReports} carries the members' reports through it.
 *
 * <p>Raft's membership is authoritative. The Akka Cluster follows it and shows reachability, but nothing waits for it:
 * no remote death-watch, no receptionist, no automatic downing. Only this tree imports {@code akka.cluster} and
 * {@code akka.remote}.
 *
 * <p>Artery's compression of actor references is off. A frame that arrives before its inbox has started resolves to
 * dead letters, and the compression table would keep that result for the path.
 */
@NullMarked
package dev.akkad.member.peer.remote;

import org.jspecify.annotations.NullMarked;
