package dev.akkad.api.metrics;

import dev.akkad.base.EtcdVersion;

/** @param server the etcd release that this server reports, e.g. 3.7.4 */
public record ServerVersion(String server) {
    public static final ServerVersion DEFAULT = new ServerVersion(EtcdVersion.RELEASE);
}
