/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.member.state;

import org.jspecify.annotations.NullMarked;
