/**
 * What each row measures. A row for a feature also checks the feature's result, because the speed of a wrong copy
 * means nothing. Start with {@code ScaleRows}, which has the README's main comparison.
 */
@NullMarked
package dev.akkad.bench.compare.rows;

import org.jspecify.annotations.NullMarked;
