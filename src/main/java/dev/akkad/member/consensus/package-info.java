/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.member.consensus;

import org.jspecify.annotations.NullMarked;
