/**
 * Loads the engine while JUnit and the application start. JUnit finds {@link dev.akkad.embed.launcher.WarmUp} as a
 * service; it is not for use.
 */
@NullMarked
package dev.akkad.embed.launcher;

import org.jspecify.annotations.NullMarked;
