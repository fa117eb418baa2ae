/**
 * Prepares the files of a production cluster, for {@code akkadutl init}. Start with {@code ClusterDirectory}.
 *
 * <p>Every command checks all its input and makes all its files in memory before it writes one.
 */
@NullMarked
package dev.akkad.setup;

import org.jspecify.annotations.NullMarked;
