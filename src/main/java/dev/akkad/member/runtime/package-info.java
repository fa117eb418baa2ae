/**
 * What all actors of a member run on: its {@code settings}, its {@code time} and {@code environment}, the threads and
 * mailboxes of its {@code system}, and {@code supervision}.
 *
 * <p>{@link dev.akkad.member.runtime.MemberContext} gathers the state that outlives the actors' restarts. Each actor is
 * given only the parts that it uses.
 */
@NullMarked
package dev.akkad.member.runtime;

import org.jspecify.annotations.NullMarked;
