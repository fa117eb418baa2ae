/**
 * The methods of etcd's API: each parses a request, passes it to the member and encodes the outcome.
 *
 * <p>Start with {@link KvCalls}; {@link WatchCall} is the model for streams. Handlers run on the call's event loop and
 * never block. They submit through {@code GrpcCall.member()}, which carries the client's credentials. Streams advance
 * only as fast as their client reads.
 *
 * <p>Locks and elections are ordinary clients of the member. Each candidate puts the key {@code name/lease}, called its
 * seat, and the oldest seat wins ({@code CandidateQueue}). A waiter watches only its predecessor, so a release wakes
 * one waiter and nothing polls ({@code QueueSeat}).
 */
@NullMarked
package dev.akkad.api.service;

import org.jspecify.annotations.NullMarked;
