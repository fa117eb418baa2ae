package dev.akkad.ctl.command;

import dev.akkad.ctl.cli.Flag;
import java.util.List;

/** The flags of every command that reads or writes a backup. */
public final class BackupFlags {
    public static final List<Flag> STORAGE = List.of(
            Flag.text("s3-endpoint", "", "URL of S3-compatible storage, addressed path-style (default: AWS)"),
            Flag.text("s3-region", "", "region of the bucket (default: AWS_REGION)"));

    public static final Flag WORK_DIR =
            Flag.text("work-dir", "", "directory for temporary files (default: TMPDIR or /var/tmp)");

    public static final Flag GENERATION =
            Flag.integer("generation", 0, "generation of the backup, if several hold the revision");

    private BackupFlags() {}
}
