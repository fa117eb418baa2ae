package dev.akkad.cli.utl;

import dev.akkad.backup.storage.Targets;
import dev.akkad.base.Shell;
import dev.akkad.cli.parser.Command;
import dev.akkad.cli.parser.Failure;
import dev.akkad.cli.parser.Flag;
import dev.akkad.cli.session.BackupFlags;
import dev.akkad.input.TypedPaths;
import dev.akkad.pki.Authority;
import dev.akkad.setup.BackupPlan;
import dev.akkad.setup.ClusterDirectory;
import dev.akkad.setup.Host;
import dev.akkad.setup.Installation;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The commands that prepare and maintain the files of a production cluster. */
final class SetupCommands {
    private static final Flag VALID_FOR = Flag.duration("valid-for", "8760h", "lifetime of the certificates");

    static final Command<Job> INIT = command(
                    "init",
                    "<directory> <NAME=HOST[:PORT[:PEER_PORT]]>...",
                    "Prepares a secure cluster: its authorities, and a folder for each member",
                    SetupCommands::init,
                    VALID_FOR,
                    Flag.bool("kubernetes", "as the store of kube-apiserver, which gets a certificate"),
                    Flag.text(
                            "backup",
                            "",
                            "directory or s3://bucket/prefix of an encrypted backup, which the first host runs"))
            .with(BackupFlags.STORAGE)
            .examples(
                    "init prod n1=10.0.0.1 n2=10.0.0.2 n3=10.0.0.3",
                    "three hosts",
                    "init trial n1=127.0.0.1:2379 n2=127.0.0.1:22379 n3=127.0.0.1:32379",
                    "one machine");

    static final Command<Job> INSTALL = command(
                    "install",
                    "<a member's folder>",
                    "Installs a member's folder for the packaged service and"
                            + " starts it, or takes its renewed certificates",
                    SetupCommands::install,
                    Flag.bool("with-data", "the data in /var/lib/akkad are this member's"),
                    Flag.bool("no-start", "neither enable nor start the services"))
            .examples("install n1", "as root, on the member's host");

    static final Command<Job> ISSUE = command(
                    "issue", "<directory> <user>", "Issues a client's certificate", SetupCommands::issue, VALID_FOR)
            .examples("issue prod app", "writes prod/clients/app");

    static final Command<Job> ADD_MEMBER = command(
                    "add-member",
                    "<directory> <NAME=HOST[:PORT[:PEER_PORT]]>",
                    "Prepares a further member, which joins when it is started",
                    SetupCommands::addMember,
                    VALID_FOR)
            .examples("add-member prod n4=10.0.0.4", "writes prod/n4");

    static final Command<Job> RENEW = command(
                    "renew",
                    "<directory>",
                    "Renews the certificates of all members and clients, with the same keys and authorities",
                    SetupCommands::renew,
                    VALID_FOR)
            .examples("renew prod", "then copy the folders again");

    private SetupCommands() {}

    private static Command<Job> command(
            String name, String synopsis, String about, Command.Action<Job> action, Flag... flags) {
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

    private static Path directory(Job job) throws Failure {
        if (job.words().get(0).matches("([^/]*=[^/]*)?")) {
            throw Failure.arguments("the first argument must be the directory");
        }
        return TypedPaths.of(job.words().get(0));
    }

    private static Duration lifetime(Job job) throws Failure {
        Duration lifetime = job.flags().duration("valid-for");
        if (lifetime.toSeconds() < 1 || lifetime.compareTo(Authority.LIFETIME) >= 0) {
            throw Failure.arguments("--valid-for must be at least a second, and less than ten years");
        }
        return lifetime;
    }

    private static ClusterDirectory open(Job job) throws Failure, IOException {
        return ClusterDirectory.open(directory(job), lifetime(job));
    }

    private static void init(Job job) throws Failure, IOException {
        Path directory = directory(job);
        List<Host> hosts = job.words().stream().skip(1).map(Host::parse).toList();
        BackupPlan backup = backup(job);
        ClusterDirectory.create(directory, hosts, job.flags().isSet("kubernetes"), backup, lifetime(job));
        PrintStream out = job.io().out();
        out.println("Prepared " + directory + ". Copy each member's folder to its host, and run one of these there:");
        printStart(out, "NAME");
        out.println("Then connect as root with:\n  . "
                + Shell.quote(directory.resolve("admin/env").toString()));
        if (backup != null) {
            String first = hosts.get(0).name();
            out.println("The backup's target must exist. Without the service, also run this beside " + first
                    + ":\n  akkadctl backup run " + first + "/backup.yml");
        }
        out.println("Keep " + directory + " safe and off those hosts: it has the authorities' keys"
                + (backup == null ? "." : ", and the only key to the backup."));
    }

    private static void printStart(PrintStream out, String name) {
        out.println("  sudo akkadutl install " + name + "\n  akkad --config-file " + name + "/akkad.yml");
    }

    private static @Nullable BackupPlan backup(Job job) throws Failure {
        Map<String, String> storage = BackupFlags.STORAGE.stream()
                .map(Flag::name)
                .filter(job.flags()::isGiven)
                .collect(Collectors.toMap(name -> name, job.flags()::text));
        String target = job.flags().text("backup");
        if (!storage.isEmpty() || target.startsWith("s3:")) {
            Targets.requireS3(target, job.flags());
        }
        return job.flags().isGiven("backup") ? new BackupPlan(target, storage) : null;
    }

    private static void install(Job job) throws Failure, IOException, InterruptedException {
        List<String> services = new Installation(
                        directory(job), job.flags().isSet("with-data"), job.io().out()::println)
                .run();
        if (services.isEmpty()) {
            job.io().out().println("It was installed before, so no service is started or restarted.");
            return;
        }
        String start = "systemctl enable --now --no-block " + String.join(" ", services);
        if (job.flags().isSet("no-start")) {
            job.io().out().println("Installed. To start it: systemctl daemon-reload && " + start);
            return;
        }
        for (String command : List.of("systemctl daemon-reload", start)) {
            if (new ProcessBuilder(command.split(" ", -1)).inheritIO().start().waitFor() != 0) {
                throw new Failure(Failure.ERROR, "installed, but not started").withHint("akkadutl: run " + start);
            }
        }
        job.io().out().println("Installed, and started " + String.join(" and ", services) + ".");
    }

    private static void issue(Job job) throws Failure, IOException {
        String user = job.words().get(1);
        job.io()
                .out()
                .println("Wrote " + open(job).addClient(user) + ". It may do what the cluster allows the user " + user
                        + ".");
    }

    private static void addMember(Job job) throws Failure, IOException {
        Host host = Host.parse(job.words().get(1));
        job.io()
                .out()
                .println(
                        "Prepared " + open(job).addMember(host) + ". Copy it to its host, and run one of these there:");
        printStart(job.io().out(), host.name());
        job.io()
                .out()
                .println("Once it has joined, copy its initial-cluster into the other members' files,"
                        + " and add it to the endpoints of clients and of the backup.");
    }

    private static void renew(Job job) throws Failure, IOException {
        open(job).renew().forEach(file -> job.io().out().println("renewed " + file));
        job.io().out().println("Copy them to where they are used. No member needs a restart.");
    }
}
