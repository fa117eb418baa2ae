/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.member.protocol;

import org.jspecify.annotations.NullMarked;
