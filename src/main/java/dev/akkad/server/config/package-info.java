/**
 * Turns etcd's flags, environment variables and configuration file into validated settings.
 *
 * <p>Start with {@code Flags}, the table of all flags. The three sources fill the same
 * {@link dev.akkad.server.config.FlagValues}, from which {@link dev.akkad.server.config.SettingsReader} builds
 * {@link dev.akkad.server.config.ServerSettings} or throws a {@link dev.akkad.server.config.StartupException}.
 *
 * <ul>
 *   <li>Defaults, checks and error texts are etcd's. A flag that akkad does not implement is accepted with a warning.
 *   <li>The parser is our own, because no library accepts exactly Go's syntax: one dash or two, and booleans that take
 *       a value only after {@code =}.
 *   <li>After changing a flag, regenerate {@code help.txt} as {@link dev.akkad.server.config.Help} describes.
 * </ul>
 */
@NullMarked
package dev.akkad.server.config;

import org.jspecify.annotations.NullMarked;
