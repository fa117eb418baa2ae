/**
 * The age format, through the library Jagged. Nothing here knows what the files hold. Start with {@code Recipients},
 * which encrypts, and {@code Identities}, which decrypts.
 */
@NullMarked
package dev.akkad.tools.backup.encryption;

import org.jspecify.annotations.NullMarked;
