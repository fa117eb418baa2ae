/**
 * What the commands share. Start with {@link dev.akkad.tools.session.Session}, which gives a command its arguments,
 * client and printer. The other classes read common flags and draw on the terminal.
 *
 * <p>Keys and values keep every byte: convert them with {@link dev.akkad.tools.session.Arguments}, never as UTF-8.
 */
@NullMarked
package dev.akkad.tools.session;

import org.jspecify.annotations.NullMarked;
