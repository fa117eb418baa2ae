/**
 * Clients that ask too much, stop reading or leak, several at once and drawn from a seed. Read {@code RudeClientsIT}
 * first. To add a behaviour, write a record that implements {@code Behaviour}, and list it in {@code Draw}.
 */
@NullMarked
package dev.akkad.it.rude;

import org.jspecify.annotations.NullMarked;
