/**
 * Turns the values of {@code server.flags} into validated settings. Start with
 * {@link dev.akkad.server.config.SettingsReader}, which builds {@link dev.akkad.server.config.ServerSettings} or throws
 * a {@code StartupException}.
 *
 * <p>Defaults, checks and error texts are etcd's. A flag that akkad does not implement is accepted with a warning.
 */
@NullMarked
package dev.akkad.server.config;

import org.jspecify.annotations.NullMarked;
