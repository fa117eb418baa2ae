/** The servers and tools that a comparison starts. All start through {@code Cleanup}, which ends them at the exit. */
@NullMarked
package dev.akkad.ctl.bench.compare.process;

import org.jspecify.annotations.NullMarked;
