package dev.akkad.base.heap;

import java.util.LinkedHashSet;
import java.util.Set;

/** All connections that have one name, which is that of their certificate, or else their address without the port. */
final class Client {
    final String name;
    final Tally held = new Tally();

    /** The oldest first. Guarded by the {@link Reclaimer}. */
    final Set<Holder> holders = new LinkedHashSet<>();

    Client(String name) {
        this.name = name;
    }
}
