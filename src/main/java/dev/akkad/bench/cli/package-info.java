/**
 * {@code akkad bench}. Start with {@link dev.akkad.bench.cli.BenchProgram}. This package ships in {@code
 * akkad-bench.jar}, so others reach it only through {@link dev.akkad.tools.cli.SeparatePrograms}.
 */
@NullMarked
package dev.akkad.bench.cli;

import org.jspecify.annotations.NullMarked;
