/**
 * The limits of {@code --client-limits}: which rule applies to a call, and how long the call waits. Read {@link
 * dev.akkad.api.limit.ClientLimits} first. Time is passed in, and the caller keeps the timers.
 */
@NullMarked
package dev.akkad.api.limit;

import org.jspecify.annotations.NullMarked;
