/**
 * The programs that operators run beside a cluster: {@code akkadctl}, {@code akkadutl}, and what their commands do.
 * Start with {@code cli}, which declares the commands. The larger ones have packages of their own: {@code backup},
 * {@code follow}, {@code kubernetes} and {@code setup}.
 */
@NullMarked
package dev.akkad.tools;

import org.jspecify.annotations.NullMarked;
