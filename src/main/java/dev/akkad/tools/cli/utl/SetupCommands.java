package dev.akkad.tools.cli.utl;

import dev.akkad.base.Shell;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.backup.storage.Targets;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.pki.Authority;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.setup.BackupPlan;
import dev.akkad.tools.setup.ClusterDirectory;
import dev.akkad.tools.setup.ClusterDirectory.Outcome;
import dev.akkad.tools.setup.Host;
import dev.akkad.tools.setup.Installation;
import dev.akkad.tools.setup.Systemd;
import dev.akkad.tools.setup.WitnessPlan;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands that prepare a production cluster, and change its settings and members. */
final class SetupCommands {
    static final Flag VALID_FOR = Flag.duration("valid-for", "8760h", "lifetime of the certificates");

    static final Command<Job> INIT = command(
                    "init",
                    "<directory> <NAME=HOST[:PORT[:PEER_PORT]]>...",
                    "Prepares a secure cluster: its authorities, and a folder for each member",
                    SetupCommands::init,
                    VALID_FOR,
                    Flag.bool("kubernetes", "as the store of kube-apiserver, which gets a certificate"),
                    Flag.text("backup", "", "directory or s3://bucket/prefix of an encrypted backup"),
                    Flag.list(
                            "backup-hosts",
                            "",
                            "the members whose hosts run it (default: the first; with S3 or a witness, two)"),
                    Flag.text(
                            "witness",
                            "",
                            "shared directory or s3://bucket/prefix, so that either of two members may fail"))
            .with(BackupFlags.STORAGE)
            .examples(
                    "init prod n1=10.0.0.1 n2=10.0.0.2 n3=10.0.0.3",
                    "three hosts",
                    "init prod n1=10.0.0.1 n2=10.0.0.2 --witness s3://ops/witness",
                    "two hosts",
                    "init trial n1=127.0.0.1:2379 n2=127.0.0.1:22379 n3=127.0.0.1:32379",
                    "one machine");

    static final Command<Job> INSTALL = command(
                    "install",
                    "<a member's folder>",
                    "Installs a member's folder for the packaged service and starts it, or takes its changes",
                    SetupCommands::install,
                    Flag.bool("with-data", "the data in /var/lib/akkad are this member's"),
                    Flag.bool("no-start", "neither enable nor start the services"))
            .examples("install n1", "as root, on the member's host");

    static final Command<Job> UPDATE = command(
                    "update",
                    "<directory>",
                    "Brings every folder up to date with settings.yml and backup.yml",
                    SetupCommands::update,
                    Flag.list("backup-hosts", "", "the members whose hosts run the backup from now on"))
            .examples(
                    "update prod",
                    "after an edit of prod/settings.yml",
                    "update prod --backup-hosts n2,n3",
                    "moves the backup");

    static final Command<Job> ADD_MEMBER = command(
                    "add-member",
                    "<directory> <NAME=HOST[:PORT[:PEER_PORT]]>",
                    "Prepares a further member, which joins when it is started",
                    SetupCommands::addMember,
                    VALID_FOR)
            .examples("add-member prod n4=10.0.0.4", "writes prod/n4");

    static final Command<Job> RETIRE_MEMBER = command(
                    "retire-member",
                    "<directory> <name>",
                    "Takes a member out of all folders, revokes its certificates and moves its backup",
                    SetupCommands::retireMember)
            .examples("retire-member prod n1", "after akkadctl member remove n1");

    /** What a command does to an open directory. */
    interface Change {
        void apply(ClusterDirectory directory) throws IOException;
    }

    private SetupCommands() {}

    static Command<Job> command(String name, String synopsis, String about, Command.Action<Job> action, Flag... flags) {
        long words = synopsis.chars().filter(letter -> letter == '<').count();
        return Command.of(
                name,
                synopsis,
                about,
                job -> {
                    if (job.words().size() < words || job.words().size() > words && !synopsis.endsWith("...")) {
                        throw Failure.arguments(name + " expects " + synopsis);
                    }
                    try {
                        action.run(job);
                    } catch (IllegalArgumentException e) {
                        throw Failure.arguments(String.valueOf(e.getMessage()));
                    }
                },
                flags);
    }

    static Path directory(Job job) throws Failure {
        if (job.words().get(0).matches("([^/]*=[^/]*)?")) {
            throw Failure.arguments("the first argument must be the directory");
        }
        return TypedPaths.of(job.words().get(0));
    }

    /** Empty unless it is given. */
    static Optional<Duration> lifetime(Job job) throws Failure {
        if (!job.flags().isGiven("valid-for")) {
            return Optional.empty();
        }
        Duration lifetime = job.flags().duration("valid-for");
        if (lifetime.toSeconds() < 1 || lifetime.compareTo(Authority.LIFETIME) >= 0) {
            throw Failure.arguments("--valid-for must be at least a second, and less than ten years");
        }
        return Optional.of(lifetime);
    }

    /** Makes the change, and prints what came of it. */
    static Outcome change(Job job, Optional<Duration> lifetime, Change change) throws Failure, IOException {
        try (ClusterDirectory directory = ClusterDirectory.open(directory(job), lifetime)) {
            change.apply(directory);
            Outcome outcome = directory.commit();
            outcome.lines().forEach(job::println);
            return outcome;
        }
    }

    static void printInstall(Job job, List<String> folders) {
        if (!folders.isEmpty()) {
            job.println("Copy each of these folders to its host, and run akkadutl install there: "
                    + String.join(", ", folders));
        }
    }

    private static void init(Job job) throws Failure, IOException {
        Path directory = directory(job);
        List<Host> hosts = job.words().stream().skip(1).map(Host::parse).toList();
        BackupPlan backup = backup(job);
        String witness = job.flags().text("witness");
        WitnessPlan pair = job.flags().isGiven("witness")
                ? new WitnessPlan(witness, storage(job, witness, job.flags().text("backup")))
                : null;
        Outcome outcome = ClusterDirectory.create(
                directory,
                new ClusterDirectory.Plan(
                        hosts,
                        job.flags().isSet("kubernetes"),
                        backup,
                        job.flags().list("backup-hosts"),
                        pair),
                lifetime(job));
        PrintStream out = job.io().out();
        out.println("Prepared " + directory + ". Copy each member's folder to its host, and run one of these there:");
        printStart(out, "NAME");
        out.println("Then connect as root with:\n  . "
                + Shell.quote(directory.resolve("admin/env").toString()));
        if (backup != null) {
            List<String> runners = outcome.backupHosts();
            out.println("The backup's target must exist. Without the service, also run this beside "
                    + String.join(" and ", runners) + ":");
            runners.forEach(name -> out.println("  akkadctl backup run " + name + "/backup.yml"));
            printBackupHosts(out, outcome);
        }
        if (pair != null) {
            printPair(out, pair, backup);
        }
        out.println("Keep " + directory + " safe and off those hosts: it has the authorities' keys"
                + (backup == null ? "." : ", and the only key to the backup."));
    }

    private static void printPair(PrintStream out, WitnessPlan witness, @Nullable BackupPlan backup) {
        out.println("The witness must exist in a third place."
                + " Either member may fail once akkadctl status says \"Healthy\".");
        if (backup == null) {
            out.println("There is no backup, so while a member is alone, its disk has the only copy of new writes.");
        }
        Stream.of(witness.target(), backup == null ? "" : backup.target())
                .filter(target -> target.startsWith("/"))
                .forEach(target ->
                        out.println(target + " must be the same storage on both hosts, with the same user id."));
    }

    private static void printBackupHosts(PrintStream out, Outcome outcome) {
        out.println("These hosts run the backup, so they hold a key of root and any keys of its bucket: "
                + String.join(", ", outcome.backupHosts()));
    }

    private static void printStart(PrintStream out, String name) {
        out.println("  sudo akkadutl install " + name + "\n  akkad --config-file " + name + "/akkad.yml");
    }

    /** The flags for S3 go to each target that is a bucket, and one of the two must be. */
    private static Map<String, String> storage(Job job, String target, String other) throws Failure {
        if (!target.startsWith("s3:") && other.startsWith("s3:")) {
            return Map.of();
        }
        Map<String, String> storage = BackupFlags.STORAGE.stream()
                .map(Flag::name)
                .filter(job.flags()::isGiven)
                .collect(Collectors.toMap(name -> name, job.flags()::text));

        if (!storage.isEmpty() || target.startsWith("s3:")) {
            Targets.requireS3(target, job.flags());
        }
        return storage;
    }

    private static @Nullable BackupPlan backup(Job job) throws Failure {
        String target = job.flags().text("backup");
        Map<String, String> storage = storage(job, target, job.flags().text("witness"));
        if (job.flags().isGiven("backup-hosts") && !job.flags().isGiven("backup")) {
            throw Failure.arguments("--backup-hosts needs --backup");
        }
        return job.flags().isGiven("backup") ? new BackupPlan(target, storage) : null;
    }

    private static void install(Job job) throws Failure, IOException, InterruptedException {
        new Installation(directory(job), new Systemd(), job::println)
                .run(job.flags().isSet("with-data"), !job.flags().isSet("no-start"));
    }

    private static void update(Job job) throws Failure, IOException {
        boolean movesBackup = job.flags().isGiven("backup-hosts");
        Outcome outcome = change(job, Optional.empty(), directory -> {
            if (movesBackup) {
                directory.moveBackup(job.flags().list("backup-hosts"));
            }
        });
        if (movesBackup) {
            printBackupHosts(job.io().out(), outcome);
        }
        if (outcome.foldersToInstall().isEmpty()) {
            job.println("The members' folders were up to date.");
        }
        printInstall(job, outcome.foldersToInstall());
    }

    private static void addMember(Job job) throws Failure, IOException {
        Host host = Host.parse(job.words().get(1));
        Outcome outcome = change(job, lifetime(job), directory -> directory.addMember(host));
        job.println("Prepared " + directory(job).resolve(host.name())
                + ". Copy it to its host, and run one of these there:");
        printStart(job.io().out(), host.name());
        printInstall(
                job,
                outcome.foldersToInstall().stream()
                        .filter(folder -> !folder.equals(host.name()))
                        .toList());
    }

    private static void retireMember(Job job) throws Failure, IOException {
        String name = job.words().get(1);
        Outcome outcome = change(job, Optional.empty(), directory -> directory.retireMember(name));
        PrintStream out = job.io().out();
        if (!outcome.backupHosts().isEmpty()) {
            printBackupHosts(out, outcome);
        }
        out.println("The others will refuse " + name
                + ", so first remove it if it is still a member:\n  akkadctl member remove " + Shell.quote(name));
        CertificateCommands.printRevocation(job, outcome);
    }
}
