package dev.akkad.tools.cli.command;

import dev.akkad.machine.wire.pb.verdictpb.BackupReport;
import dev.akkad.tools.client.Rpcs.VerdictCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.session.LazyAction;
import dev.akkad.tools.session.Session;
import java.util.List;

/** Declares {@code backup run} and {@code undo}, whose actions need the whole class path, and {@code forget}. */
final class BackupCommand {
    static final Command<Session> BACKUP = Command.group(
            "backup",
            "Backs up continuously; akkadutl lists, verifies and restores",
            List.of(
                    Command.<Session>of(
                                    "run",
                                    "<directory or s3://bucket/prefix>",
                                    "Stores snapshots and every change between them, until stopped",
                                    new LazyAction("dev.akkad.tools.backup.run.RunCommand", "run"),
                                    Flag.bool("once", "catch up, do what is due, and exit"),
                                    Flag.duration(
                                            "changes-interval", "5s", "how long a change waits before its upload"),
                                    Flag.duration("full-interval", "1h", "longest time between snapshots, unless idle"),
                                    Flag.duration("verify-interval", "24h", "time between verifications"),
                                    Flag.bool(
                                            "no-delete",
                                            "never delete; akkadutl backup prune does that with other credentials"),
                                    Flag.list(
                                            "encrypt-to",
                                            "",
                                            "age recipients (age1...), each of whose private keys can restore"),
                                    Flag.list("recipients-file", "", "files with further recipients, as for age -R"),
                                    Flag.bool("unencrypted", "begin a backup in a bucket without any recipient"),
                                    Flag.text(
                                            "take-over-from",
                                            "",
                                            "id of the target's owner, which this cluster replaces"),
                                    Flag.duration(
                                            "stale-after",
                                            "15m",
                                            "akkad warns and /health fails at this age; 25h with --once, 0 = never"),
                                    Flag.text(
                                            "listen-metrics-url", "", "serve /metrics and /health at http://HOST:PORT"),
                                    BackupFlags.WORK_DIR)
                            .with(BackupFlags.RETENTION)
                            .with(BackupFlags.STORAGE)
                            .examples(
                                    "backup run s3://bucket/prod --encrypt-to age1...",
                                    "credentials as for the AWS CLI",
                                    "backup run /mnt/backup --once",
                                    "for a cron job"),
                    Command.<Session>of(
                                    "forget",
                                    "",
                                    "Ends the warning about a stale or missing backup; deletes nothing",
                                    BackupCommand::forget)
                            .examples("backup forget", "after giving up backup run")));

    static final Command<Session> UNDO = Command.<Session>of(
                    "undo",
                    "<prefix> --to-rev <N> | --to-time <time> | --only-rev <M>",
                    "Reverts the keys under a prefix in a running cluster",
                    new LazyAction("dev.akkad.tools.backup.undo.UndoCommand", "run"),
                    Flag.integer("to-rev", 0, "make the prefix what it was at this revision"),
                    Flag.text("to-time", "", "the same for a time such as '10:41 UTC' or '15m ago'; needs --from"),
                    Flag.integer("until-rev", 0, "spare keys written after this revision (default: current)"),
                    Flag.integer("only-rev", 0, "revert this one revision, and spare keys written after it"),
                    Flag.text(
                            "namespace",
                            "",
                            "only this Kubernetes namespace and its objects; the prefix defaults to /registry/"),
                    Flag.bool("exact", "only the key that is given, and none that merely begins with it"),
                    Flag.bool("with-leases", "also revert keys that have or had a lease, such as locks"),
                    Flag.text("match", "", "only keys that contain a match of this regular expression"),
                    Flag.text("from", "", "a backup or snapshot file, for compacted revisions"),
                    Flag.bool("yes", "write; without it the changes are only shown"),
                    Flag.bool("other-history", "accept that --from is of another cluster or history"),
                    BackupFlags.GENERATION,
                    BackupFlags.IDENTITY,
                    BackupFlags.WORK_DIR)
            .with(BackupFlags.STORAGE)
            .examples(
                    "undo app/ --to-rev 100",
                    "shows what would change",
                    "undo app/ --only-rev 101 --from s3://bucket/prod --yes",
                    "reverts one delete",
                    "undo --namespace shop --to-time '15m ago' --from s3://bucket/prod",
                    "shows what a deleted namespace lost");

    private BackupCommand() {}

    private static void forget(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "backup forget accepts no arguments");
        session.call(VerdictCalls.REPORT_BACKUP, BackupReport.getDefaultInstance());
        session.println("No backup is expected until backup run reports again");
    }
}
