/**
 * What each client has cost this member in the last minute, in bounded memory. Read {@link
 * dev.akkad.api.usage.UsageTable} first. Time is passed in.
 */
@NullMarked
package dev.akkad.api.usage;

import org.jspecify.annotations.NullMarked;
