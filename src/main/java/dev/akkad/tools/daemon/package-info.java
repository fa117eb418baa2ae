/** What {@code backup} and {@code follow} share. {@code Task} retries, and {@code Source} reads from one member. */
@NullMarked
package dev.akkad.tools.daemon;

import org.jspecify.annotations.NullMarked;
