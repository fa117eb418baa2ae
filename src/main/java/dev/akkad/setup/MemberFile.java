package dev.akkad.setup;

import java.util.List;
import java.util.stream.Collectors;

/** Writes {@code akkad.yml}.
 *
 * @param backupMember empty = there is no backup
 */
record MemberFile(
        List<Host> members, String token, boolean isForKubernetes, boolean waitsForLeader, String backupMember) {
    static final String NAME = "akkad.yml";

    private static final String COMMON = """
            # Start this member with: akkad --config-file akkad.yml
            # Any flag of akkad --help may be added as a key.
            name: %s
            paths-relative-to-file: true
            data-dir: data

            # Clients need a certificate, whose name is their user. The first user is root.
            listen-client-urls: %s
            advertise-client-urls: %s
            client-transport-security:
              cert-file: server.pem
              key-file: server.key
              trusted-ca-file: ca.pem
              client-cert-auth: true
            initial-auth: true

            # Only members have a certificate of this authority. Let a firewall admit only them too.
            listen-peer-urls: %s
            initial-advertise-peer-urls: %s
            peer-transport-security:
              cert-file: peer.pem
              key-file: peer.key
              trusted-ca-file: peer-ca.pem
              client-cert-auth: true

            # A member without data asks these for the cluster, and joins it by itself.
            autopilot: true
            initial-cluster: %s
            initial-cluster-token: %s
            initial-cluster-state: %s

            # Reach the web page through an SSH tunnel, with a client's certificate.
            listen-page-url: %s
            audit-log: audit.log

            """;
    private static final String WAIT_FOR_LEADER = """
            # A member that restarts and finds no leader attracts no calls. akkadctl still reaches it.
            wait-for-leader: true

            """;
    private static final String COMPACTION = """
            # Older history is discarded, or the store would fill up.
            auto-compaction-retention: 1h
            """;
    private static final String KUBERNETES = """
            # kube-apiserver compacts, except while the store is full.
            nospace-compaction-retention: 5m
            watch-progress-notify-interval: 5s
            audit-skip-prefix: /registry/leases/,/registry/masterleases/,/registry/events/
            """;
    private static final String BACKUP = """

            # No empty cluster is founded while the backup holds one. This member's host runs and consults it.
            backup-file: backup.yml
            backup-member: %s
            """;

    String text(Host host, boolean isFounder, String pageUrl) {
        return COMMON.formatted(
                        Folder.quoted(host.name()),
                        host.listenUrl(host.clientPort()),
                        host.url(host.clientPort()),
                        host.listenUrl(host.peerPort()),
                        host.url(host.peerPort()),
                        members.stream()
                                .map(each -> each.name() + "=" + each.url(each.peerPort()))
                                .collect(Collectors.joining(",")),
                        Folder.quoted(token),
                        isFounder ? "new" : "existing",
                        pageUrl)
                + (waitsForLeader ? WAIT_FOR_LEADER : "")
                + (isForKubernetes ? KUBERNETES : COMPACTION)
                + (backupMember.isEmpty() ? "" : BACKUP.formatted(Folder.quoted(backupMember)));
    }
}
