/** See docs/ARCHITECTURE.md. */
@NullMarked
package dev.akkad.api.service;

import org.jspecify.annotations.NullMarked;
