/**
 * The messages of the actors that send to each other, one sealed interface for each. Beside their actors they would
 * make a cycle of packages. Start with {@link dev.akkad.member.runtime.protocol.RaftCommand} and
 * {@link dev.akkad.member.runtime.protocol.KeyspaceCommand}.
 *
 * <p>These messages stay within the process and are never serialized; those between members are
 * {@code member.peer.codec.PeerMessage}. An actor declares its timers and other private messages itself, as subtypes of
 * its protocol's {@code Internal}. A message is lost if its actor fails on it, so anything that a client is waiting for
 * is also kept in {@code member.client.pending}.
 */
@NullMarked
package dev.akkad.member.runtime.protocol;

import org.jspecify.annotations.NullMarked;
