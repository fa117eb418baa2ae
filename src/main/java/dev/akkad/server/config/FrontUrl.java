package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import java.util.List;

/**
 * One entry of {@code --front}.
 *
 * @param upstream a client URL of the other cluster; it has the scheme of {@code listen}, as bytes pass unchanged
 */
public record FrontUrl(EtcdUrl listen, EtcdUrl upstream) {
    static List<FrontUrl> of(FlagValues values) {
        return values.list("front").stream().map(FrontUrl::parse).toList();
    }

    private static FrontUrl parse(String text) {
        try {
            String[] parts = text.split("=", -1);
            Checks.require(parts.length == 2, "expected URL=HOST:PORT, such as https://10.0.0.1:2479=10.0.0.1:2379");
            EtcdUrl listen = EtcdUrl.parse(parts[0]);
            Checks.require(listen.isBindable() && listen.port() > 0, "expected an IP address and a port to listen on");
            EtcdUrl upstream =
                    EtcdUrl.parse((parts[1].contains("://") ? "" : listen.scheme() + "://") + parts[1].strip());
            Checks.require(!upstream.host().isEmpty() && upstream.port() > 0, "expected a host and a port to relay to");
            Checks.require(upstream.scheme().equals(listen.scheme()), "a front cannot change the scheme");
            boolean isOwnHost = upstream.host().equals(listen.host()) || listen.isWildcard() && upstream.isLoopback();
            Checks.require(!isOwnHost || upstream.port() != listen.port(), "the front would relay to itself");
            return new FrontUrl(listen, upstream);
        } catch (IllegalArgumentException e) {
            throw StartupException.settings("--front=" + text + ": " + e.getMessage());
        }
    }
}
