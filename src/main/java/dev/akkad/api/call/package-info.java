/**
 * One call of the API, independent of the transport that carries it.
 *
 * <p>Start with {@link GrpcCall}, which owns the deadline, the leader requirement, metrics and cancellation.
 * {@link Admission} has it pay for all that it holds.
 * These therefore behave alike over gRPC and JSON, each of which is a {@link Transport}. {@link Loop} is what
 * the calls of one event loop share, and {@link ApiSettings} holds the limits.
 *
 * <p>A call ends exactly once. Its state is confined to its event loop; other threads reach it only through the
 * {@link Inbox}. A range is never encoded as a whole: {@link RangeSender} writes it in pieces as the client reads.
 * {@link PieceQueue} keeps those pieces from holding up other calls.
 * Other large responses (transactions, deletes with previous values, a watch batch) are one message.
 */
@NullMarked
package dev.akkad.api.call;

import org.jspecify.annotations.NullMarked;
