package dev.akkad.tools.cli.utl;

import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Completion;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.SnapshotFlags;
import java.util.List;

/** All commands of {@code akkadutl}. */
public final class UtlTree {
    /** Flags of every command. */
    public static final List<Flag> GLOBALS = List.of(
            Flag.text("write-out", "simple", "set the output format (fields, json, protobuf, simple, table)")
                    .or('w'),
            Flag.duration("timeout", "10s", "how long to wait for the lock of a data directory"),
            Flag.bool("debug", "print the stack trace of an error"));

    private static final Flag REV = Flag.integer("rev", 0, "maximum revision to hash (default: latest revision)");

    private static final Flag WHOLE =
            Flag.bool("whole", "add each entry's bytes in base64 (for a command, etcd's InternalRaftRequest)");

    private UtlTree() {}

    public static Command<Job> of(String program) {
        return Command.group(
                program,
                "An administrative command line tool for etcd v3 and akkad.",
                List.of(
                        SetupCommands.INIT,
                        SetupCommands.INSTALL,
                        SetupCommands.UPDATE,
                        SetupCommands.ADD_MEMBER,
                        SetupCommands.RETIRE_MEMBER,
                        CertificateCommands.ISSUE,
                        CertificateCommands.LIST,
                        CertificateCommands.RENEW,
                        CertificateCommands.REVOKE,
                        CertificateCommands.REKEY,
                        RecoverCommand.COMMAND,
                        snapshot(),
                        BackupCommands.BACKUP,
                        LineageCommands.LINEAGE,
                        Command.<Job>of(
                                        "defrag",
                                        "",
                                        "Defragments the storage of a stopped member",
                                        SnapshotFiles::defragment,
                                        Flag.text("data-dir", "", "Required. A data directory not in use"))
                                .examples("defrag --data-dir default.etcd", "frees unused space"),
                        Command.<Job>of(
                                        "hashkv",
                                        "<filename>",
                                        "Prints the KV history hash of a snapshot file or a data directory not in use",
                                        SnapshotFiles::hashKv,
                                        REV)
                                .examples(
                                        "hashkv backup.db", "the same hash as endpoint hashkv",
                                        "hashkv default.etcd", "of a stopped member"),
                        Command.<Job>group(
                                "log",
                                "Inspects the Raft log of a member",
                                List.of(Command.<Job>of(
                                                "dump",
                                                "<data directory>",
                                                "Prints the Raft log as JSON lines",
                                                LogDump::dump,
                                                WHOLE)
                                        .examples(
                                                "log dump default.etcd",
                                                "of a stopped member; complete with --keep-log"))),
                        Command.<Job>of(
                                        "migrate",
                                        "",
                                        "Migrates schema of a data directory to make it compatible with a version",
                                        SnapshotFiles::migrate,
                                        Flag.text("data-dir", "", "Required. A data directory not in use"),
                                        Flag.text("target-version", "", "Required. Such as 3.6"),
                                        Flag.bool("force", "ignore migration failures"))
                                .examples("migrate --data-dir default.etcd --target-version 3.6", "changes nothing"),
                        completion(),
                        Command.<Job>of("version", "", "Prints the version of etcdutl", SnapshotFiles::version)
                                .examples("version", "the etcd version that this tool matches")));
    }

    private static Command<Job> snapshot() {
        return Command.group(
                "snapshot",
                "Manages etcd node snapshots",
                List.of(
                        Command.<Job>of(
                                        "status",
                                        "<filename>",
                                        "Gets backend snapshot status of a given file",
                                        SnapshotFiles::status)
                                .with(SnapshotFlags.STATUS)
                                .examples("snapshot status backup.db -w table", "also verifies the SHA-256"),
                        Command.<Job>of(
                                        "save",
                                        "<data directory> <filename or ->",
                                        "Saves every write on the disk of a stopped member, or says what is missing",
                                        SnapshotFiles::save,
                                        Flag.text(
                                                "cluster-version",
                                                "",
                                                "etcd version that will restore it, such as 3.6"),
                                        Flag.bool("salvage", "leave out damaged records, and name them"))
                                .examples("snapshot save default.etcd backup.db", "writes nothing to default.etcd"),
                        Command.<Job>of(
                                        "restore",
                                        "<filename> [options]",
                                        "Restores an etcd member snapshot to an etcd directory",
                                        SnapshotFiles::restore)
                                .with(SnapshotFlags.RESTORE)
                                .examples(
                                        "snapshot restore backup.db --data-dir new.etcd", "a member of a new cluster"),
                        Command.<Job>of(
                                        "hashkv",
                                        "<filename>",
                                        "Prints the KV history hash of a given file",
                                        SnapshotFiles::hashKv,
                                        REV)
                                .examples("snapshot hashkv backup.db", "the same hash as endpoint hashkv")));
    }

    private static Command<Job> completion() {
        return Command.group(
                "completion",
                "Generate the autocompletion script for the specified shell",
                List.of(shell("bash"), shell("zsh"), shell("fish"), shell("powershell")));
    }

    private static Command<Job> shell(String name) {
        return Command.<Job>of(
                        name,
                        "",
                        "Generate the autocompletion script for " + name,
                        job -> job.io()
                                .out()
                                .print(Completion.script(name, job.line().path().get(0), GLOBALS)))
                .examples("completion " + name, "source the output");
    }
}
