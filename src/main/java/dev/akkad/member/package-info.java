/**
 * The interface between the client port and a member: calls, responses and streams. Start with
 * {@link dev.akkad.member.Member}.
 *
 * <p>Every call is thread-safe and returns at once; its {@link dev.akkad.member.Reply} is completed exactly once. The
 * actors behind it are in the subpackages: {@code node} assembles them, {@code consensus} runs Raft, and
 * {@code keyspace} applies the log. They depend on this package, not the other way round.
 */
@NullMarked
package dev.akkad.member;

import org.jspecify.annotations.NullMarked;
