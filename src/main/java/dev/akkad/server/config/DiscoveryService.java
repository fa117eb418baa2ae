package dev.akkad.server.config;

import java.util.function.UnaryOperator;

/** etcd's v3 discovery: a running cluster at which the members of a new one meet. The client lives a floor above. */
@FunctionalInterface
public interface DiscoveryService {
    DiscoveryService NONE = (flags, memberId, entry) -> {
        throw StartupException.settings("--discovery-endpoints is for a single member");
    };

    /**
     * Registers, and waits until the cluster is full.
     *
     * @param flags the value of each {@code --discovery-} flag by the rest of its name
     * @param entry {@code name=url} of this member
     * @return those of all members, between commas
     */
    String join(UnaryOperator<String> flags, long memberId, String entry);
}
