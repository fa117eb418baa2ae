package dev.akkad.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.it.cluster.SystemCalls;
import dev.akkad.store.level.LogScan;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * What a disk holds after some of a process's system calls, had the power failed then. Only synced pages are certain.
 * Names change in order, and any sync makes the earlier changes durable, as on ext4 and XFS.
 *
 * <p>The bytes of LevelDB's files are taken from the directory at the end: they are only ever appended to, and the
 * tracer has kept them from being deleted. Every other file is small, and written whole by one call.
 */
final class TracedDisk {
    private static final int PAGE_BYTES = 4096;
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");
    private static final Content DIRECTORY = new Content();

    private static final class Content {
        private byte[] written = new byte[0];
        private byte[] synced = new byte[0];
        private int length;
        /** Where the writes end in a memory-mapped file, whose writes the tracer cannot see. */
        private final Deque<Integer> ends = new ArrayDeque<>();

        private boolean isMapped;
    }

    private final Path root;
    private final SortedMap<String, Content> names = new TreeMap<>();
    private SortedMap<String, Content> syncedNames = new TreeMap<>();

    TracedDisk(Path root) {
        this.root = root;
    }

    static boolean isSync(SystemCalls.Call call) {
        return call.name().endsWith("sync");
    }

    /** Every effect of a call except durability. */
    void begin(SystemCalls.Call call) throws IOException {
        Content file = names.get(call.file());
        if (file == null) {
            rename(call);
            return;
        }
        switch (call.name()) {
            case "write", "writev" -> {
                file.written = isAppended(call.file())
                        ? prefix(call.file(), file.written.length + (int) call.result())
                        : call.data().replace("\\v", "\\013").translateEscapes().getBytes(StandardCharsets.ISO_8859_1);
                file.length = file.written.length;
            }
            case "ftruncate" -> file.length = (int) call.numberFromEnd(0);
            case "mmap" -> {
                if (call.arguments().contains("PROT_WRITE") && !file.isMapped) {
                    file.isMapped = true;
                    file.ends.addAll(ends(call.file()));
                }
            }
            default -> {
                if (isSync(call) && !file.ends.isEmpty()) {
                    file.written =
                            prefix(call.file(), call.name().equals("msync") ? file.ends.remove() : file.ends.element());
                }
            }
        }
    }

    private void rename(SystemCalls.Call call) {
        List<String> paths = QUOTED.matcher(call.arguments())
                .results()
                .map(found -> found.group(1))
                .toList();
        if (paths.isEmpty()
                || !paths.get(0).startsWith(root.toString())
                || paths.get(0).endsWith("/LOG")) {
            return;
        }
        if (call.name().startsWith("mkdir")) {
            names.put(paths.get(0), DIRECTORY);
        } else if (call.name().startsWith("unlink")) {
            names.remove(paths.get(0));
        } else if (call.name().startsWith("rename")) {
            names.put(paths.get(1), names.remove(paths.get(0)));
        } else if (call.arguments().contains("O_CREAT")) {
            names.putIfAbsent(paths.get(0), new Content());
        }
    }

    /** A sync returns. */
    void finish(SystemCalls.Call sync) {
        syncedNames = new TreeMap<>(names);
        Content file = names.get(sync.file());
        if (file != null) {
            file.synced = Arrays.copyOf(file.synced, file.length);
            long end = sync.name().equals("msync") ? sync.offset() + sync.numberFromEnd(1) : file.length;
            for (int at = (int) sync.offset(); at < end; at += PAGE_BYTES) {
                copyPage(file.written, file.synced, at);
            }
        }
    }

    /** Writes the disk to a directory. @param survives asked for each thing that was not synced */
    void cut(Path into, BooleanSupplier survives) throws IOException {
        for (Map.Entry<String, Content> name : (survives.getAsBoolean() ? names : syncedNames).entrySet()) {
            Path path = into.resolve(root.relativize(Path.of(name.getKey())));
            Content file = name.getValue();
            if (file == DIRECTORY) {
                Files.createDirectories(path);
                continue;
            }
            byte[] bytes = Arrays.copyOf(file.synced, survives.getAsBoolean() ? file.length : file.synced.length);
            for (int at = 0; at < bytes.length; at += PAGE_BYTES) {
                if (survives.getAsBoolean()) {
                    copyPage(file.written, bytes, at);
                }
            }
            Files.write(path, bytes);
        }
    }

    private static void copyPage(byte[] from, byte[] to, int at) {
        int length = Math.min(PAGE_BYTES, Math.min(from.length, to.length) - at);
        if (length > 0) {
            System.arraycopy(from, at, to, at, length);
        }
    }

    private static boolean isAppended(String file) {
        return file.matches(".*(\\.log|\\.sst|/MANIFEST-\\d+)");
    }

    private static byte[] prefix(String file, int bytes) throws IOException {
        if (file.endsWith(".dbtmp")) { // has become CURRENT since
            return file.replaceAll(".*/(\\d+)\\.dbtmp", "MANIFEST-$1\n").getBytes(UTF_8);
        }
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return in.readNBytes(bytes);
        }
    }

    /** A table is synced once, a log after each write, a manifest after each but the first. */
    private static List<Integer> ends(String file) throws IOException {
        if (file.endsWith(".sst") || file.endsWith(".dbtmp")) {
            return List.of(Integer.MAX_VALUE);
        }
        List<Integer> ends = new ArrayList<>();
        try (LogScan scan = new LogScan(Path.of(file))) {
            while (scan.next(OutputStream.nullOutputStream())) {
                ends.add((int) scan.wholeBytes());
            }
        }
        return file.endsWith(".log") || ends.size() < 2 ? ends : ends.subList(1, ends.size());
    }
}
