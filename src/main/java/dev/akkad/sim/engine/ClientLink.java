package dev.akkad.sim.engine;

import dev.akkad.embed.internal.Engine;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A further port in front of each member's {@link StablePort}, for one client. Thread-safe. */
final class ClientLink implements Engine.Link {
    private final List<StablePort> ports = new ArrayList<>();
    private final List<URI> endpoints = new ArrayList<>();
    private final Consumer<ClientLink> closed;

    ClientLink(EventLoop loop, List<URI> members, Consumer<ClientLink> closed) {
        this.closed = closed;
        for (URI member : members) {
            StablePort port = new StablePort(loop, 0);
            port.relayTo(member.getPort());
            ports.add(port);
            endpoints.add(URI.create(member.getScheme() + "://" + member.getHost() + ":" + port.port()));
        }
    }

    @Override
    public List<URI> clientEndpoints() {
        return List.copyOf(endpoints);
    }

    @Override
    public synchronized void setCut(boolean isCut) {
        ports.forEach(port -> port.setCut(isCut));
    }

    /** What a cut has held back must not arrive after a reset. */
    synchronized void dropHeld() {
        ports.forEach(StablePort::breakIfCut);
    }

    @Override
    public synchronized void close() {
        ports.forEach(StablePort::close);
        ports.clear();
        closed.accept(this);
    }
}
