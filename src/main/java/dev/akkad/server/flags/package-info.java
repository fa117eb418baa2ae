/**
 * Reads etcd's flags, environment variables and configuration file. Start with {@link dev.akkad.server.flags.Flags},
 * the table of all flags. The three sources fill the same {@link dev.akkad.server.flags.FlagValues}.
 *
 * <p>The parser is our own, because no library accepts exactly Go's syntax: one dash or two, and booleans that take a
 * value only after {@code =}. After changing a flag, regenerate {@code help.txt} as {@link dev.akkad.server.flags.Help}
 * describes.
 */
@NullMarked
package dev.akkad.server.flags;

import org.jspecify.annotations.NullMarked;
