/** Akka's configuration files, parsed by the build. Start with {@link dev.akkad.member.runtime.config.ConfigFiles}. */
@NullMarked
package dev.akkad.member.runtime.config;

import org.jspecify.annotations.NullMarked;
