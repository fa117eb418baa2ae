/**
 * What the state machine keeps besides its keys, and the hashes by which members compare it. Start with
 * {@link dev.akkad.machine.storage.MachineStore}, the interface that real and simulated stores implement.
 *
 * <p>The machine writes through {@code HashedStore}, so the hash of its records is known without reading them.
 */
@NullMarked
package dev.akkad.machine.storage;

import org.jspecify.annotations.NullMarked;
