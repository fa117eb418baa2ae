/**
 * Implements {@link dev.akkad.member.client.Member} on top of the actors. Start with
 * {@link dev.akkad.member.client.calls.MemberNode}, where every client request enters. {@code AuthorizedMember} and
 * {@code GuardedWatch} add authorization.
 *
 * <p>Calls never block. Until the store is open they are held, and authentication counts as enabled.
 */
@NullMarked
package dev.akkad.member.client.calls;

import org.jspecify.annotations.NullMarked;
