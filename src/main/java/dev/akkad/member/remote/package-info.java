/**
 * Artery, behind the peer port: it carries the Akka Cluster, and Raft and a joining member's first question for members
 * of former releases. It connects only members of the same {@link dev.akkad.member.remote.ArteryMode}.
 *
 * <pre>
 *   send(to, lane, bytes) ─► frames ≤ 128 KiB ─► Artery ordinary stream ─► /system/akkad-peers       ─► receiver
 *                                              └► Artery large stream    ─► /system/akkad-peers-bulk ─► receiver
 * </pre>
 *
 * <p>Start with {@link dev.akkad.member.remote.PeerTransport}, the contract, and {@link
 * dev.akkad.member.remote.ArteryPeerTransport}. {@link dev.akkad.member.remote.RemoteConfig} configures their
 * ActorSystem, which holds none of the member's own actors and may be replaced at any time; {@link
 * dev.akkad.member.remote.ClusterJoiner} maintains the cluster, and {@link dev.akkad.member.remote.ClusterReports}
 * carries the members' reports through it.
 *
 * <p>Raft's membership is authoritative. The Akka Cluster follows it and shows reachability, but nothing waits for it:
 * no remote death-watch, no receptionist, no automatic downing. Only this package imports {@code akka.cluster} and
 * {@code akka.remote}.
 *
 * <p>Artery's compression of actor references is off. A frame that arrives before its inbox has started resolves to
 * dead letters, and the compression table would keep that result for the path.
 */
@NullMarked
package dev.akkad.member.remote;

import org.jspecify.annotations.NullMarked;
