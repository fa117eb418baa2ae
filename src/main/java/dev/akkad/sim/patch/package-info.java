/**
 * A step of the build, which no jar holds: applies the patches of {@code src/main/mutants} to copies of the
 * sources, from which {@code mutants.jar} is compiled. {@code Patch} describes the format.
 */
@NullMarked
package dev.akkad.sim.patch;

import org.jspecify.annotations.NullMarked;
