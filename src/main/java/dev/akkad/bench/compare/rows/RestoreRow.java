package dev.akkad.bench.compare.rows;

import dev.akkad.bench.BenchException;
import dev.akkad.bench.Members;
import dev.akkad.bench.Target;
import dev.akkad.bench.compare.load.GoClients;
import dev.akkad.bench.compare.probe.Disk;
import dev.akkad.bench.compare.probe.ProcessorProbe;
import dev.akkad.bench.compare.process.Cluster;
import dev.akkad.bench.compare.process.Product;
import dev.akkad.bench.compare.process.Tool;
import dev.akkad.bench.compare.report.Figure;
import dev.akkad.bench.compare.trial.Options;
import dev.akkad.bench.compare.trial.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/**
 * The row restore: a backup of one member is restored on a heap far smaller than the store. A twentieth of the keys
 * change after the snapshot. A second backup is encrypted. Copying and hashing as many bytes show what the disk and the
 * processor allow.
 */
public final class RestoreRow {
    private static final int CHANGED_PART = 20;
    private static final int HEAP_PART = 8;
    private static final long HEAP_MEBIBYTES_MIN = 160;
    /** etcd's store, the two backups, and the temporary files may each be twice the size of the values. */
    private static final int COPIES = 6;

    private static final int PAGE_BYTES = 4096;

    private static final int ROUNDS = 5;

    private final Trial trial;
    private final Options options;
    private final long heapMebibytes;
    private final String plain;
    private final String encrypted;
    private final Path identity;
    private final Path restored;

    /** @param hash the member's; @param snapshotSeconds of its processor time */
    private record Source(String hash, double snapshotSeconds) {}

    private RestoreRow(Trial trial) {
        this.trial = trial;
        this.options = trial.options();
        this.heapMebibytes = Math.max(HEAP_MEBIBYTES_MIN, (storedBytes(options) >> 20) / HEAP_PART);
        this.plain = trial.file("backup").toString();
        this.encrypted = trial.file("encrypted").toString();
        this.identity = trial.file("backup.key");
        this.restored = trial.file("restored.db");
    }

    public static long bytesNeeded(Options options) {
        return Disk.LOAD_BYTES + COPIES * storedBytes(options);
    }

    private static long storedBytes(Options options) {
        return (long) options.count("stored-keys") * options.smallValue();
    }

    public static void run(Trial trial) throws IOException, InterruptedException {
        trial.forEachServer("restore", RestoreRow::measureServer);
    }

    private static void measureServer(Trial trial, Product server) throws IOException, InterruptedException {
        RestoreRow row = new RestoreRow(trial);
        Source source = row.backUp(trial.startWithLargeQuota(server, 1));
        String what = row.options.count("stored-keys") + " keys of " + row.options.smallValue() + " bytes";
        for (int round = 0; round < trial.options().count("rounds", ROUNDS); round++) {
            trial.add("restore", server, 1, what, row.round(round, source));
        }
    }

    private Source backUp(Cluster cluster) throws IOException, InterruptedException {
        Target member = cluster.endpoints().get(0);
        GoClients load = trial.load(cluster, options.smallValue());
        run("akkadutl", "backup", "keygen", identity.toString());
        String recipient = Files.readAllLines(identity).get(0).substring("# public key: ".length());
        String[] backUp = {"--endpoints=" + member, "backup", "run", plain, "--once"};
        String[] encrypt = {"--endpoints=" + member, "backup", "run", encrypted, "--once", "--encrypt-to=" + recipient};

        load.fill(0, options.count("stored-keys"));
        ProcessorProbe snapshot = new ProcessorProbe(cluster.pids());
        snapshot.windowBegins();
        run("akkadctl", backUp);
        snapshot.windowEnds();
        run("akkadctl", encrypt);
        Members.compact(member, Members.revision(member), Tool.SECONDS_MAX);
        load.fill(0, Math.max(1, options.count("stored-keys") / CHANGED_PART));
        run("akkadctl", backUp);
        run("akkadctl", encrypt);
        String hash = Members.hash(member, Tool.SECONDS_MAX);
        // The restore gets the memory and the disk for itself, as after the loss of a cluster.
        cluster.discard();
        return new Source(hash, snapshot.sum());
    }

    /** The two restores take turns at going first, because the disk is slower after a large write. */
    private List<Figure> round(int round, Source source) throws IOException, InterruptedException {
        double plainSeconds = 0;
        double encryptedSeconds = 0;
        for (int turn = round; turn < round + 2; turn++) {
            Files.deleteIfExists(restored);
            if (turn % 2 == 0) {
                plainSeconds = run("akkadutl", "backup", "restore", plain, restored.toString());
            } else {
                encryptedSeconds =
                        run("akkadutl", "backup", "restore", encrypted, restored.toString(), "--identity=" + identity);
            }
            // This also brings the file into the page cache, so that dd measures only the writing.
            checkRestored(trial, restored, source.hash());
        }
        Path copy = trial.file("copy.db");
        double copySeconds =
                seconds(trial.tool(Path.of("dd"), "", List.of("if=" + restored, "of=" + copy, "bs=1M", "conv=fsync")));
        Files.delete(copy);
        long bytes = Files.size(restored);
        return List.of(
                Figure.neutral("restored file, MB", bytes / 1e6),
                Figure.cost("restore on a heap of " + heapMebibytes + " MiB, s", plainSeconds),
                Figure.cost("the same from an encrypted backup, s", encryptedSeconds),
                Figure.neutral("copying the file with dd, s", copySeconds),
                Figure.neutral("SHA-256 of as many bytes, s", sha256Seconds(bytes)),
                Figure.cost("processor time of the member for the snapshot, s", source.snapshotSeconds()));
    }

    /** Requires a restored snapshot to have the hash that its cluster had. */
    static void checkRestored(Trial trial, Path snapshot, String expectedHash)
            throws IOException, InterruptedException {
        String found = trial.tool(trial.program("akkadutl"), "", List.of("hashkv", snapshot.toString()))
                .finish();
        if (found.lines().noneMatch(expectedHash::equals)) {
            throw new BenchException("the restored hash is " + found + ", but the cluster's is " + expectedHash);
        }
    }

    /** Returns the seconds that it took. */
    private double run(String program, String... arguments) throws IOException, InterruptedException {
        return seconds(trial.tool(trial.program(program), "-Xmx" + heapMebibytes + "m", List.of(arguments)));
    }

    private static double seconds(Tool tool) throws IOException, InterruptedException {
        tool.finish();
        return tool.ageSeconds();
    }

    /** A snapshot ends with its SHA-256, so no restore can be faster than this. */
    private static double sha256Seconds(long bytes) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            byte[] page = new byte[PAGE_BYTES];
            long begin = System.nanoTime();
            for (long left = bytes; left > 0; left -= page.length) {
                sha.update(page);
            }
            return (System.nanoTime() - begin) / 1e9;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
