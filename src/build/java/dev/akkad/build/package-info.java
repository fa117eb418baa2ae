/**
 * Steps of the build, left out of {@code akkad.jar}. {@code JarRewriter} rewrites the server's jars for a quicker
 * start, {@code AkkaProtobuf} upgrades a library within one, and {@code JarIndex} lists those inside
 * {@code akkad-embed}.
 */
@NullMarked
package dev.akkad.build;

import org.jspecify.annotations.NullMarked;
