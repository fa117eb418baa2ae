package dev.akkad.tools.cli.utl;

import dev.akkad.base.input.FileText;
import dev.akkad.machine.lineage.Position;
import dev.akkad.store.DataDir;
import dev.akkad.store.OfflineStore;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.directory.Supersession;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.StoredData;
import dev.akkad.tools.backup.TargetRecord;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.BackupFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** {@code akkadutl lineage}. */
final class LineageCommands {
    static final Command<Job> LINEAGE = Command.group(
            "lineage",
            "Shows where data came from, and decides for a member that has met an older history",
            List.of(
                    Command.<Job>of(
                                    "show",
                                    "<data directory or backup>",
                                    "Says how the history of a stopped member or of a backup began",
                                    LineageCommands::show)
                            .with(BackupFlags.STORAGE)
                            .examples("lineage show default.etcd", "akkadctl status says it of a running cluster"),
                    Command.<Job>of(
                                    "rejoin",
                                    "<data directory>",
                                    "Lets a superseded member set its data aside, and rejoin the older history",
                                    job -> choose(job, true))
                            .examples("lineage rejoin /var/lib/etcd", "after it has lost its data"),
                    Command.<Job>of(
                                    "keep",
                                    "<data directory>",
                                    "Lets a superseded member go on with its own data",
                                    job -> choose(job, false))
                            .examples("lineage keep /var/lib/etcd", "after a deliberate kubeadm reset")));

    private LineageCommands() {}

    private static void show(Job job) throws Failure, IOException {
        Path directory = job.onlyFile("lineage show");
        if (!DataDir.isFounded(directory)) {
            job.io().out().print(BackupCommands.<String>read(job, 1, LineageCommands::describe));
            return;
        }
        try (OfflineStore offline = job.whenUnlocked(() -> new OfflineStore(directory))) {
            Rescue.of(offline).warn(job);
            Position stored = StoredData.positionOf(offline.storeWithoutValues());
            job.println(stored.lineage().sentence() + " The store holds revision " + stored.revision() + ".");
        }
        new RebuildFiles(directory)
                .supersession()
                .ifPresent(found -> job.println("It is superseded by history " + Long.toHexString(found.history())
                        + (found.rejoins()
                                ? ", which it will rejoin."
                                : "; choose with lineage rejoin or lineage keep.")));
    }

    private static String describe(Replay replay) throws IOException {
        StringBuilder text = new StringBuilder();
        Map<Long, Name> newest = new TreeMap<>();
        replay.catalog().all(Name.Kind.SNAPSHOT).forEach(snapshot -> newest.put(snapshot.generation(), snapshot));
        for (Name snapshot : newest.values()) {
            text.append("Generation " + snapshot.generation() + ": " + sentence(replay.repository(), snapshot) + "\n");
        }
        TargetRecord record = TargetRecord.read(replay.repository().storage(), replay.catalog());
        return text
                + record.owner()
                        .map(owner -> "The target belongs to cluster " + owner)
                        .orElse("The target records no owner")
                + record.retention()
                        .map(retention -> ", and is kept with " + retention)
                        .orElse("") + ".\n";
    }

    private static String sentence(Repository repository, Name snapshot) throws IOException {
        try {
            return Origin.of(repository.header(snapshot)).lineage().sentence();
        } catch (DamagedException e) {
            return FileText.of(e);
        }
    }

    /** A process that waits for the choice holds no lock, and reads the files again and again. */
    private static void choose(Job job, boolean rejoins) throws Failure, IOException {
        Path directory = job.onlyFile("lineage " + job.line().command().name());
        SnapshotFiles.requireDataDir(directory);
        RebuildFiles files = new RebuildFiles(directory);
        if (rejoins && !files.isSuperseded() && files.forgetDismissals()) {
            job.println("The earlier lineage keep is withdrawn. Restart the member,"
                    + " and repeat this command if its log asks.");
            return;
        }
        Supersession found = files.supersession()
                .filter(any -> files.isSuperseded())
                .orElseThrow(() -> Failure.error(
                        "the data in " + directory + " are not superseded, so there is nothing to choose"));
        String history = Long.toHexString(found.history());
        if (rejoins) {
            files.supersede(found.rejoining());
            job.println("The member will rejoin history " + history + ", and keep its data as " + files.aside() + ".");
        } else {
            files.dismiss(found.history());
            job.println("The member will go on with its own data. Stop the members of history " + history + ": "
                    + String.join(", ", found.peers().keySet()) + ".");
        }
    }
}
