/**
 * Issues certificates with Bouncy Castle, which only the tools load. Start with {@code Authority}.
 */
@NullMarked
package dev.akkad.pki;

import org.jspecify.annotations.NullMarked;
