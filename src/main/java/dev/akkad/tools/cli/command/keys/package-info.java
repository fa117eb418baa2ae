/**
 * The commands that read, write, watch and copy keys. Start with {@link dev.akkad.tools.cli.command.keys.KeyCommands},
 * whose requests {@code TxnGrammar} also uses for the lines of a transaction.
 */
@NullMarked
package dev.akkad.tools.cli.command.keys;

import org.jspecify.annotations.NullMarked;
