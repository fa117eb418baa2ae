/** The servers and tools that a comparison starts. All start through {@code Cleanup}, which ends them at the exit. */
@NullMarked
package dev.akkad.bench.compare.process;

import org.jspecify.annotations.NullMarked;
