/**
 * A step of the build, left out of {@code akkad.jar}: rewrites the server's jars for a quicker start. Start with
 * {@code JarRewriter}.
 */
@NullMarked
package dev.akkad.startup.jars;

import org.jspecify.annotations.NullMarked;
