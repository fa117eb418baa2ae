package dev.akkad.it.helm;

import dev.akkad.tools.pki.Authority;
import dev.akkad.tools.pki.KeyedCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** MinIO in a pod, behind a private authority. */
record Bucket(Operator operator) {
    static final String CREDENTIAL = "test-secret";

    /** The values that lead to it, up to the prefix. */
    static final String TARGET =
            "backup.s3.endpoint=https://storage:9000,backup.s3.caSecret=storage,backup.target=s3://backups/";

    static final String BACKUP = "backup.enabled=true,backup.existingSecret=storage-login," + TARGET;
    static final String UNENCRYPTED_BACKUP = "backup.unencrypted=true," + BACKUP;

    static Bucket start(Operator operator) throws IOException {
        Authority authority = Authority.create("storage");
        KeyedCertificate server =
                authority.issue("storage", Authority.Use.SERVER, List.of("storage"), Duration.ofDays(1));
        Files.writeString(operator.home().resolve("ca.crt"), authority.own().certificatePem());
        Files.writeString(operator.home().resolve("public.crt"), server.certificatePem());
        Files.writeString(operator.home().resolve("private.key"), server.keyPem());
        operator.sh("""
                kubectl create secret generic storage --from-file ca.crt,public.crt,private.key
                kubectl create secret generic storage-login --from-literal AWS_REGION=test \\
                  --from-literal AWS_ACCESS_KEY_ID=%s --from-literal AWS_SECRET_ACCESS_KEY=%1$s
                kubectl create service clusterip storage --clusterip None""".formatted(CREDENTIAL));
        operator.startPod("storage", "minio:1", "\"secret\": {\"secretName\": \"storage\"}", """
                mkdir -p /tmp/certs /tmp/objects/backups; cp public.crt private.key /tmp/certs
                export HOME=/tmp MINIO_ROOT_USER=%s MINIO_ROOT_PASSWORD=%1$s MINIO_BROWSER=off MINIO_UPDATE=off
                exec /minio server --quiet --certs-dir /tmp/certs /tmp/objects""".formatted(CREDENTIAL));
        return new Bucket(operator);
    }

    /** Waits until the backup can restore this revision. */
    void awaitRevision(long revision) {
        String list = Operator.in(
                "deployment/akkad-backup",
                "akkadutl backup list $BACKUP_TARGET --s3-cacert=/etc/akkad/storage/ca.crt"
                        + " --s3-endpoint=https://storage:9000");
        operator.await(
                "the backup has revision " + revision,
                () -> Pattern.compile("revisions \\d+ to (\\d+)")
                        .matcher(operator.run(list).stdout())
                        .results()
                        .anyMatch(span -> Long.parseLong(span.group(1)) >= revision));
    }
}
