/**
 * The commands {@code auth}, {@code user} and {@code role}. Start with
 * {@link dev.akkad.tools.cli.command.auth.AuthCommands}.
 */
@NullMarked
package dev.akkad.tools.cli.command.auth;

import org.jspecify.annotations.NullMarked;
