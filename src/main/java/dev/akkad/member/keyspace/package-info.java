/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.member.keyspace;

import org.jspecify.annotations.NullMarked;
