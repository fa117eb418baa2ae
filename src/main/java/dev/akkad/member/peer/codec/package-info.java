/**
 * CBOR encoding of what crosses a process boundary or survives a crash: peer messages and journal events.
 *
 * <p>Start with {@link dev.akkad.member.peer.codec.PeerMessage}; {@link dev.akkad.member.peer.codec.PeerCodec} and
 * {@link dev.akkad.member.peer.codec.EventCodec} are the entry points.
 *
 * <p>The core's records carry no Jackson annotations; {@code CborModule} maps them from outside. Type names are
 * explicit and fields are positional, so renaming a class or field changes no byte. Reordering fields does, and the
 * golden bytes in the tests catch it. Any undecodable input is a {@link dev.akkad.member.peer.codec.CodecException}.
 *
 * <p>Jackson defines the format and carries the rare messages. The {@code Direct…} classes write and read the same
 * bytes for the journal and the frequent messages, so that a member starts, idles and serves without Jackson's mapper.
 * The rare messages are encoded and decoded on a thread of their own, so that no actor waits while it loads.
 *
 * <p>Members of two releases run together during an upgrade. A new field goes last and is marked {@code LaterField}:
 * older members skip it, and it reads as 0, false or empty when they omit it. A record without fields cannot gain one.
 * A new message needs a new {@link dev.akkad.machine.request.Protocol}, and may be sent only to members that have
 * reported it.
 */
@NullMarked
package dev.akkad.member.peer.codec;

import org.jspecify.annotations.NullMarked;
