/**
 * Converts between protobuf and the machine's types.
 *
 * <p>Start with {@link dev.akkad.machine.wire.EntryCodec} for log entries, {@link dev.akkad.machine.wire.Requests} and
 * {@link dev.akkad.machine.wire.Responses} for client messages, and {@link dev.akkad.machine.wire.GrpcErrors} for
 * errors. The classes in {@code pb} are generated from {@code resources/proto}.
 *
 * <p>Rules:
 *
 * <ul>
 *   <li>An entry is proposed only if the decoder that will apply it can read it ({@code EntryCodec.isReadable}).
 *   <li>Unknown fields are skipped in client messages, but in a log entry they end the member ({@code KnownParts}).
 *   <li>Puts and range responses are encoded by hand because they are the hot path; tests compare the bytes with those
 *       of the generated code.
 * </ul>
 */
@NullMarked
package dev.akkad.machine.wire;

import org.jspecify.annotations.NullMarked;
