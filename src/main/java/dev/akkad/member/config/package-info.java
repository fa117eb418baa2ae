/** Akka's configuration files, parsed by the build. Start with {@link dev.akkad.member.config.ConfigFiles}. */
@NullMarked
package dev.akkad.member.config;

import org.jspecify.annotations.NullMarked;
