package dev.akkad.tools.session;

import dev.akkad.tools.parser.Flag;
import java.util.List;

/** The flags of every command that reads or writes a backup. */
public final class BackupFlags {
    public static final List<Flag> STORAGE = List.of(
            Flag.text("s3-endpoint", "", "URL of S3-compatible storage (default: AWS)"),
            Flag.text("s3-region", "", "region of the bucket (default: AWS_REGION)"),
            Flag.text("s3-addressing", "", "path or virtual (default: path with --s3-endpoint, else virtual)"),
            Flag.text("s3-cacert", "", "file with the storage's private CA (default: AWS_CA_BUNDLE)"),
            Flag.text("s3-credentials", "", "file in the form of ~/.aws/credentials, whose default profile is used"),
            Flag.text("s3-sse", "", "server-side encryption of new objects: AES256, aws:kms or aws:kms:dsse"),
            Flag.text("s3-kms-key-id", "", "KMS key for server-side encryption; implies --s3-sse=aws:kms"));

    public static final List<Flag> RETENTION = List.of(
            Flag.duration("keep-changes", "48h", "how long every revision stays restorable; the target records it"),
            Flag.integer("keep-daily", 30, "number of days whose last snapshot is kept; likewise recorded"));

    public static final Flag IDENTITY =
            Flag.list("identity", "", "files with the age private keys of an encrypted backup");

    public static final Flag WORK_DIR =
            Flag.text("work-dir", "", "directory for temporary files (default: TMPDIR or /var/tmp)");

    public static final Flag GENERATION =
            Flag.integer("generation", 0, "generation of the backup, if several come into question");

    private BackupFlags() {}
}
