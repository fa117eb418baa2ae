/** What every row runs on. A {@code Trial} owns clusters and reports failures; {@code Rounds} repeats a measurement. */
@NullMarked
package dev.akkad.bench.compare.trial;

import org.jspecify.annotations.NullMarked;
