package dev.akkad.tools.setup;

import java.util.stream.Stream;

/** A certificate and its key in a folder, by the names of their files. */
enum Credential {
    SERVER("server.pem", "server.key"),
    PEER("peer.pem", "peer.key"),
    BACKUP("backup-client.pem", "backup-client.key"),
    CLIENT("cert.pem", "key.pem");

    final String certificate;
    final String key;

    Credential(String certificate, String key) {
        this.certificate = certificate;
        this.key = key;
    }

    static boolean isFile(String name) {
        return Stream.of(values()).anyMatch(each -> name.equals(each.certificate) || name.equals(each.key));
    }
}
