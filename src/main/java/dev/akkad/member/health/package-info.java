/**
 * What a member knows of its own health and its cluster's. {@code meter} counts what happens,
 * {@link dev.akkad.member.health.ReportExchange} shares it with the peers, and {@code verdict} says what an operator
 * should do about it.
 */
@NullMarked
package dev.akkad.member.health;

import org.jspecify.annotations.NullMarked;
