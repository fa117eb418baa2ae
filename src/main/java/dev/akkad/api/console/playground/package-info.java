/**
 * The playground of {@code akkad local --lab}: one console for a whole cluster, which outlives the members that it
 * stops and crashes. Start with {@link dev.akkad.api.console.playground.PlaygroundServer}; the browser's half begins in
 * {@code playground.js}.
 *
 * <p>It has no access to a member that other local programs lack. It injects faults at the lab's port, and reads and
 * writes keys through the JSON gateway, so permissions, limits and the audit log apply.
 */
@NullMarked
package dev.akkad.api.console.playground;

import org.jspecify.annotations.NullMarked;
