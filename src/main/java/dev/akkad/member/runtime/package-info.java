/**
 * What all actors of a member run on: its {@code settings}, its {@code time}, the threads and mailboxes of its
 * {@code system}, and {@code supervision}. Their messages are in {@code protocol}, and what outlives their restarts is
 * in {@code state}.
 */
@NullMarked
package dev.akkad.member.runtime;

import org.jspecify.annotations.NullMarked;
