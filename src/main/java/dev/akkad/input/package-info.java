/** What all programs are given, read as Go's programs read it: bytes, paths, numbers, durations, SRV records. */
@NullMarked
package dev.akkad.input;

import org.jspecify.annotations.NullMarked;
