/**
 * The network between simulated members. Start with {@link dev.akkad.sim.network.Network}. Each process runs the real
 * {@code PeerLinks} on it, so the rules of connections are tested too.
 */
@NullMarked
package dev.akkad.sim.network;

import org.jspecify.annotations.NullMarked;
