/** Akka's configuration files, parsed by the build. Start with {@link dev.akkad.startup.config.ConfigFiles}. */
@NullMarked
package dev.akkad.startup.config;

import org.jspecify.annotations.NullMarked;
