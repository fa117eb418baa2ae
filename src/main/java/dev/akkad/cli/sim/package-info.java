/**
 * {@code akkad sim}. Start with {@link dev.akkad.cli.sim.SimProgram}. This package ships in {@code akkad-sim.jar}, so
 * others reach it only through {@link dev.akkad.cli.SeparatePrograms}.
 */
@NullMarked
package dev.akkad.cli.sim;

import org.jspecify.annotations.NullMarked;
