package dev.akkad.server.config;

import dev.akkad.server.flags.StartupException;
import java.util.function.UnaryOperator;

/**
 * etcd's v3 discovery, in which the members of a new cluster register with a running one. {@code Main} supplies the
 * implementation, because it uses the client in {@code ctl}.
 */
@FunctionalInterface
public interface DiscoveryService {
    DiscoveryService NONE = (flags, memberId, entry) -> {
        throw StartupException.settings("--discovery-endpoints is for a single member");
    };

    /**
     * Registers, and waits until the cluster is full.
     *
     * @param flags the value of each {@code --discovery-} flag by its name without that prefix
     * @param entry {@code name=url} of this member
     * @return the entries of all members, comma-separated
     */
    String join(UnaryOperator<String> flags, long memberId, String entry);
}
