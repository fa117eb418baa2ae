package dev.akkad.ctl.bench.compare;

import dev.akkad.ctl.bench.Members;
import dev.akkad.ctl.bench.Target;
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
final class RestoreRow {
    private static final int CHANGED_PART = 20;
    private static final int HEAP_PART = 8;
    private static final long HEAP_MEBIBYTES_MIN = 160;
    /** etcd's store, the two backups, and the temporary files may each be twice the size of the values. */
    private static final int COPIES = 6;

    private static final int PAGE_BYTES = 4096;

    private RestoreRow() {}

    static long bytesNeeded(FeatureOptions options) {
        return COPIES * storedBytes(options.storage());
    }

    private static long storedBytes(StorageOptions options) {
        return (long) options.storedKeys() * options.smallValue();
    }

    static void measure(RowRun rowRun, Product server) throws IOException, InterruptedException {
        StorageOptions options = rowRun.options().storage();
        long heapMebibytes = Math.max(HEAP_MEBIBYTES_MIN, (storedBytes(options) >> 20) / HEAP_PART);
        String heap = "-Xmx" + heapMebibytes + "m";
        String target = rowRun.file("backup").toString();
        Cluster cluster = rowRun.start(server, 1);
        Target member = cluster.endpoints().get(0);
        StorageLoad load = rowRun.load(cluster, options.smallValue());
        List<String> backUp = List.of("--endpoints=" + member, "backup", "run", target, "--once");
        String sealed = rowRun.file("encrypted").toString();
        String identity = rowRun.file("backup.key").toString();
        rowRun.tool(rowRun.program("akkadutl"), heap, List.of("backup", "keygen", identity))
                .finish();
        List<String> encrypt = List.of(
                "--endpoints=" + member, "backup", "run", sealed, "--once", "--encrypt-to=" + recipient(identity));

        load.fill(0, options.storedKeys());
        ProcessorProbe snapshot = new ProcessorProbe(cluster.pids());
        snapshot.windowBegins();
        rowRun.tool(rowRun.program("akkadctl"), heap, backUp).finish();
        snapshot.windowEnds();
        rowRun.tool(rowRun.program("akkadctl"), heap, encrypt).finish();
        Members.compact(member, Members.revision(member), RowRun.SECONDS_MAX);
        load.fill(0, Math.max(1, options.storedKeys() / CHANGED_PART));
        rowRun.tool(rowRun.program("akkadctl"), heap, backUp).finish();
        rowRun.tool(rowRun.program("akkadctl"), heap, encrypt).finish();
        String hash = Members.hash(member, RowRun.SECONDS_MAX);
        // The restore gets the memory and the disk for itself, as after the loss of a cluster.
        cluster.discard();

        Path file = rowRun.file("restored.db");
        double restore = seconds(
                rowRun.tool(rowRun.program("akkadutl"), heap, List.of("backup", "restore", target, file.toString())));
        // First, so that dd reads from the page cache and measures only the writing.
        rowRun.checkRestored(file, hash);
        double copy = seconds(rowRun.tool(
                Path.of("dd"), "", List.of("if=" + file, "of=" + rowRun.file("copy.db"), "bs=1M", "conv=fsync")));
        long bytes = Files.size(file);
        Files.delete(rowRun.file("copy.db"));
        Files.delete(file);
        double decrypt = seconds(rowRun.tool(
                rowRun.program("akkadutl"),
                heap,
                List.of("backup", "restore", sealed, file.toString(), "--identity=" + identity)));
        rowRun.checkRestored(file, hash);
        rowRun.add(
                server,
                1,
                options.storedKeys() + " keys of " + options.smallValue() + " bytes",
                List.of(
                        new Figure("restored file, MB", bytes / 1e6),
                        new Figure("restore on a heap of " + heapMebibytes + " MiB, s", restore),
                        new Figure("the same from an encrypted backup, s", decrypt),
                        new Figure("copying the file with dd, s", copy),
                        new Figure("SHA-256 of as many bytes, s", sha256Seconds(bytes)),
                        new Figure("processor time of the member for the snapshot, s", snapshot.sum())));
    }

    private static String recipient(String identity) throws IOException {
        return Files.readAllLines(Path.of(identity)).get(0).substring("# public key: ".length());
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
