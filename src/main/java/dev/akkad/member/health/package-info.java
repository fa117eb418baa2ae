/**
 * What a member knows of its own health and its cluster's. {@code meter} counts what happens, and {@code verdict} says
 * what an operator should do about it.
 */
@NullMarked
package dev.akkad.member.health;

import org.jspecify.annotations.NullMarked;
