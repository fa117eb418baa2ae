/**
 * What a member offers to the client port. Start with {@link dev.akkad.member.client.Member}. Every call is thread-safe
 * and returns at once, and its {@link dev.akkad.member.client.Reply} is completed exactly once.
 *
 * <p>A call enters in {@code calls}. {@code auth} says who is calling, {@code admission} whether there is room for a
 * write, and the call waits for its answer in {@code pending}.
 */
@NullMarked
package dev.akkad.member.client;

import org.jspecify.annotations.NullMarked;
