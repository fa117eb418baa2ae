/** A step of the build, left out of {@code akkad.jar}: rewrites lambdas so that a class-data archive can hold them. */
@NullMarked
package dev.akkad.build;

import org.jspecify.annotations.NullMarked;
