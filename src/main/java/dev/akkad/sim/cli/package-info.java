/**
 * {@code akkad sim}. Start with {@link dev.akkad.sim.cli.SimProgram}. This package ships in {@code akkad-sim.jar}, so
 * others reach it only through {@link dev.akkad.tools.cli.SeparatePrograms}.
 */
@NullMarked
package dev.akkad.sim.cli;

import org.jspecify.annotations.NullMarked;
