package dev.akkad.member.peer.remote;

import akka.actor.Actor;
import akka.io.DnsProvider;
import akka.io.SimpleDnsManager;

/** Registers {@link PeerNameResolver} with Akka; named in {@code akkad-member.conf}. */
@SuppressWarnings("deprecation") // deprecated, but present in the Akka release that this project stays on
public final class PeerNames implements DnsProvider {
    @Override
    public Class<? extends Actor> actorClass() {
        return PeerNameResolver.class;
    }

    @Override
    public Class<? extends Actor> managerClass() {
        return SimpleDnsManager.class;
    }
}
