/**
 * What connects the public API to the engine behind its class loader. Not for use: it may change in any release.
 * Start with {@link dev.akkad.embed.internal.EngineLoader}.
 */
@NullMarked
package dev.akkad.embed.internal;

import org.jspecify.annotations.NullMarked;
