/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.member.node;

import org.jspecify.annotations.NullMarked;
