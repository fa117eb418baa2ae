/**
 * How members reach each other. {@code port} carries Raft's messages, which {@code codec} encodes, and {@code link}
 * decides when its connections open and close. {@code remote} runs the Akka Cluster, which carries only reports.
 *
 * <p>Start with {@link dev.akkad.member.peer.PeerRouter}, which passes each message to its actor. What is known of
 * the peers, such as their distances and the room on their heaps and disks, is kept in {@code state}.
 */
@NullMarked
package dev.akkad.member.peer;

import org.jspecify.annotations.NullMarked;
