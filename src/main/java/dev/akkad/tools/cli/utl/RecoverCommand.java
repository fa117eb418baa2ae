package dev.akkad.tools.cli.utl;

import dev.akkad.base.Shell;
import dev.akkad.server.Recovery;
import dev.akkad.server.config.BackupLocation;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.Logging;
import dev.akkad.store.directory.Ownership;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.storage.BackupFile;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.setup.ClusterDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** {@code akkadutl recover}: brings a whole cluster back through one of its members. */
final class RecoverCommand {
    static final Command<Job> COMMAND = Command.<Job>of(
                    "recover",
                    "--config-file <a member's file> --identity <the backup's key>",
                    "Recovers a cluster from its backup, on one member that the others then join",
                    RecoverCommand::run,
                    Flag.text("config-file", "", "Required. The member's settings, with autopilot and backup-file"),
                    Flag.bool("compare", "only say whether this stopped member or the backup has more"),
                    Flag.text("instead-of", "", "the member of an earlier recovery, whose data are gone again"),
                    Flag.text("confirm-recovery", "", "the confirmation that a refusal has printed; it works once"),
                    BackupFlags.IDENTITY,
                    BackupFlags.WORK_DIR)
            .with(BackupRestore.POINT)
            .with(BackupFlags.STORAGE)
            .examples(
                    "recover --config-file akkad.yml --identity backup.key",
                    "after all disks were lost",
                    "recover --config-file akkad.yml --compare",
                    "after a majority of them were lost");

    private RecoverCommand() {}

    private static void run(Job job) throws Failure, IOException {
        if (!job.words().isEmpty()) {
            throw Failure.arguments("recover takes no arguments; name the member's file with --config-file");
        }
        Logging.setLevel("warn"); // it borrows a member's TLS, which logs its choices
        try {
            run(job, ServerSettings.of(List.of("--config-file=" + job.required("config-file")), Map.of()));
        } catch (StartupException e) {
            throw Failure.arguments(e.text());
        }
    }

    private static void run(Job job, ServerSettings member) throws Failure, IOException {
        BackupLocation backup = member.backup();
        if (backup == null || !member.reconfiguration().autopilot().enabled()) {
            throw Failure.arguments("recover needs the settings backup-file and autopilot")
                    .withHint("akkadutl: without them, run backup restore for each member");
        }
        Recovery recovery = new Recovery(member);
        if (job.flags().isSet("compare")) {
            if (!recovery.hasData()) {
                throw Failure.error(member.dataDir() + " holds no data to compare");
            }
            Survivor survivor = Survivor.read(job, member.dataDir());
            RecoveryGuard.requireNoCluster(recovery);
            if (member.witnessFile() != null) {
                job.println(Survivor.OF_A_PAIR);
            }
            job.println(BackupCommands.<String>read(job, backup.file().toString(), replay -> {
                Points.Point end = BackupRestore.point(job.flags(), replay);
                return survivor.comparedWith(
                        Origin.of(replay.repository().header(end.snapshot())).at(end.revision()));
            }));
            return;
        }
        requireOwnHost(member, backup);
        BackupCommands.read(job, backup.file().toString(), replay -> BackupRestore.recover(job, replay, recovery));
        Ownership.advice(member.dataDir()).ifPresent(job::remark);
        job.println("Start the members that do not run yet, the others without data. They join " + member.name() + ".");
        job.println(backupAdvice(member, backup));
    }

    /** Only on one machine does a member run inside the operator's directory. */
    private static void requireOwnHost(ServerSettings member, BackupLocation backup) throws Failure, IOException {
        Path directory = backup.file().toAbsolutePath().resolve("../..").normalize();
        if (ClusterDirectory.isAt(directory)
                && member.dataDir().toAbsolutePath().normalize().startsWith(directory)
                && !isOwnAddress(member.peer().advertiseUrls().get(0))) {
            throw Failure.error("this would put the decrypted data into " + directory + ", but " + member.name()
                            + " runs on another host")
                    .withHint("akkadutl: install its folder there, and recover with /etc/akkad/akkad.yml");
        }
    }

    private static boolean isOwnAddress(EtcdUrl url) throws IOException {
        try {
            return url.isUnix()
                    || url.isLoopback()
                    || NetworkInterface.getByInetAddress(InetAddress.getByName(url.host())) != null;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static String backupAdvice(ServerSettings member, BackupLocation backup) throws Failure, IOException {
        if (BackupFile.read(backup.file()).flags().containsKey("endpoints")) {
            return "The backup must run on the host of " + member.name() + ": akkadctl backup run "
                    + Shell.quote(backup.file().toString()) + ", which is the service akkad-backup.";
        }
        String host = backup.member().isEmpty() ? "its usual host" : "the host of " + backup.member();
        return "This host runs no backup. It must run on " + host
                + ". If that is gone, move it: akkadutl update DIRECTORY --backup-hosts " + member.name();
    }
}
