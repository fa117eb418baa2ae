package dev.akkad.tools.cli.utl;

import static dev.akkad.tools.cli.utl.SetupCommands.change;
import static dev.akkad.tools.cli.utl.SetupCommands.command;
import static dev.akkad.tools.cli.utl.SetupCommands.directory;
import static dev.akkad.tools.cli.utl.SetupCommands.lifetime;
import static dev.akkad.tools.cli.utl.SetupCommands.printInstall;

import dev.akkad.base.EnumNames;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.setup.CertificateRow;
import dev.akkad.tools.setup.ClusterDirectory;
import dev.akkad.tools.setup.ClusterDirectory.Outcome;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The commands that issue, list, renew and revoke the certificates of a production cluster. */
final class CertificateCommands {
    private static final Flag NEW_LIFETIME =
            Flag.duration("valid-for", "0s", "lifetime of the certificates (default: each keeps its own)");

    static final Command<Job> ISSUE = command(
                    "issue",
                    "<directory> <user>",
                    "Issues a client's certificate",
                    CertificateCommands::issue,
                    SetupCommands.VALID_FOR)
            .examples("issue prod app", "writes prod/clients/app");

    static final Command<Job> LIST = command(
                    "certificates",
                    "<directory>",
                    "Lists all certificates with their expiry, and exits with 1 if one is due for renewal",
                    CertificateCommands::list)
            .examples("certificates prod", "for a daily job");

    static final Command<Job> RENEW = command(
                    "renew",
                    "<directory>",
                    "Renews the certificates of all members and clients, with the same keys and authorities",
                    CertificateCommands::renew,
                    NEW_LIFETIME)
            .examples("renew prod", "then copy the folders again");

    static final Command<Job> REVOKE = command(
                    "revoke",
                    "<directory> <folder>",
                    "Revokes every certificate that one folder has ever had",
                    CertificateCommands::revoke)
            .examples("revoke prod clients/app", "then install the members' folders again");

    static final Command<Job> REKEY = command(
                    "rekey",
                    "<directory> <folder>",
                    "Gives a client or a member new keys and revokes the old ones, or replaces the authorities",
                    CertificateCommands::rekey,
                    NEW_LIFETIME,
                    Flag.integer(
                            "step",
                            0,
                            "for the folder authority: 1 trusts new ones, 2 issues from them, 3 drops the old ones"))
            .examples(
                    "rekey prod n2",
                    "after its keys have leaked",
                    "rekey prod authority --step 1",
                    "begins to replace the authorities");

    private static final List<String> AFTER_STEP = List.of(
            "Give each client its new ca.pem too. When all hosts and clients have theirs, run step 2.",
            "Give each client its new cert.pem and key.pem too. When all hosts and clients use theirs, run step 3.",
            "Give each client its new ca.pem too. Then restart the members one at a time, to end old connections.");

    private CertificateCommands() {}

    private static void issue(Job job) throws Failure, IOException {
        String user = job.words().get(1);
        Outcome outcome = change(job, lifetime(job), directory -> directory.addClient(user));
        job.println("Wrote " + directory(job).resolve("clients").resolve(user)
                + ". It may do what the cluster allows the user " + user + ".");
        printInstall(job, outcome.foldersToInstall());
    }

    private static void list(Job job) throws Failure, IOException {
        List<CertificateRow> rows = ClusterDirectory.certificatesIn(directory(job), Instant.now());
        rows.forEach(
                row -> job.io().out().printf("%-7s  %s  %s%n", EnumNames.of(row.state()), row.expiry(), row.file()));
        if (rows.stream().anyMatch(CertificateRow::needsRenewal)) {
            throw Failure.error("a certificate is due for renewal")
                    .withHint("akkadutl: run renew, or rekey for an authority; revoke one that is no longer needed");
        }
    }

    private static void renew(Job job) throws Failure, IOException {
        change(job, lifetime(job), ClusterDirectory::renew);
        job.println("Copy them to where they are used. No member needs a restart for a certificate.");
    }

    /** Relative to the directory, also if a shell has completed it from the working directory. */
    private static String folder(Job job) throws Failure {
        Path root = directory(job).toAbsolutePath().normalize();
        Path given = TypedPaths.of(job.words().get(1));
        Path whole = given.toAbsolutePath().normalize();
        return (whole.startsWith(root) ? root.relativize(whole) : given.normalize()).toString();
    }

    private static void revoke(Job job) throws Failure, IOException {
        String folder = folder(job);
        Outcome outcome = change(job, Optional.empty(), directory -> directory.revoke(folder));
        printRevocation(job, outcome);
    }

    static void printRevocation(Job job, Outcome outcome) {
        if (outcome.foldersToInstall().isEmpty()) {
            job.println("The members' folders had these revocations already.");
        }
        printInstall(job, outcome.foldersToInstall());
        PrintStream out = job.io().out();
        out.println("Each member refuses these certificates within 15 seconds of that, without a restart.");
        if (outcome.mayNeedRestart()) {
            out.println("But if it still runs on the settings of release 0.2.0, a restart is due; install says so.");
        }
    }

    private static void rekey(Job job) throws Failure, IOException {
        String folder = folder(job);
        long step = job.flags().number("step");
        if (!folder.equals("authority") && !job.flags().isGiven("step")) {
            Outcome outcome = change(job, lifetime(job), directory -> directory.rekey(folder));
            job.println("Never copy " + folder + " to a host that was stolen. If its user or host is sound,"
                    + " give it the folder before the others get theirs, which avoids an outage.");
            printRevocation(job, outcome);
        } else if (folder.equals("authority") && step >= 1 && step <= AFTER_STEP.size()) {
            Outcome outcome = change(job, lifetime(job), directory -> directory.replaceAuthorities((int) step));
            printInstall(job, outcome.foldersToInstall());
            job.println(AFTER_STEP.get((int) step - 1));
            if (step == AFTER_STEP.size() && outcome.hasWitness()) {
                job.println("Restart no member of a pair while akkadctl status says \"One copy\".");
            }
        } else {
            throw Failure.arguments("the folder authority needs --step 1, 2 or 3, and no other folder takes it");
        }
    }
}
