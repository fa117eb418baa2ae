/**
 * The entry point: {@link dev.akkad.Main} picks the program to run. docs/internals/code-map.md maps the packages.
 */
@NullMarked
package dev.akkad;

import org.jspecify.annotations.NullMarked;
