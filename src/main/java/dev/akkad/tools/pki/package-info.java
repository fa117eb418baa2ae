/**
 * Issues certificates with Bouncy Castle, which only the tools load. Start with {@code Authority}.
 */
@NullMarked
package dev.akkad.tools.pki;

import org.jspecify.annotations.NullMarked;
