/** The figures of a comparison. Every row reports to {@code Output}; {@code Table} prints and {@code Chart} draws. */
@NullMarked
package dev.akkad.bench.compare.report;

import org.jspecify.annotations.NullMarked;
