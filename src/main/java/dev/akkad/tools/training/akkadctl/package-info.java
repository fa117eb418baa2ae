/**
 * Shortens akkadctl's start. {@link dev.akkad.tools.training.akkadctl.Training} runs common commands while the JVM
 * records its class-data archive. This package is part of {@code akkad-ctl.jar}, so it may use only what that jar
 * holds.
 */
@NullMarked
package dev.akkad.tools.training.akkadctl;

import org.jspecify.annotations.NullMarked;
