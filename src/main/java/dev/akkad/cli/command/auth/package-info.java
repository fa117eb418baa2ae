/**
 * The commands {@code auth}, {@code user} and {@code role}. Start with {@link dev.akkad.cli.command.auth.AuthCommands}.
 */
@NullMarked
package dev.akkad.cli.command.auth;

import org.jspecify.annotations.NullMarked;
