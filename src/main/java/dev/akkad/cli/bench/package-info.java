/**
 * {@code akkad bench}. Start with {@link dev.akkad.cli.bench.BenchProgram}. This package ships in {@code
 * akkad-bench.jar}, so others reach it only through {@link dev.akkad.cli.SeparatePrograms}.
 */
@NullMarked
package dev.akkad.cli.bench;

import org.jspecify.annotations.NullMarked;
