/**
 * Keeps the files of a production cluster, from {@code akkadutl init} on. Start with {@code ClusterDirectory}.
 *
 * <p>A setting travels from the directory's {@code settings.yml} to each member's folder ({@code Folders}), and from
 * there to its host ({@code Installation}). Both steps use {@code Updater}, which remembers what it wrote, and so keeps
 * what a person has edited since.
 *
 * <p>Every command checks all its input and makes all its files in a {@code Draft} before it writes one.
 */
@NullMarked
package dev.akkad.tools.setup;

import org.jspecify.annotations.NullMarked;
