package dev.akkad.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.Bytes;
import dev.akkad.it.cluster.SystemCalls;
import dev.akkad.store.TracedNames.Change;
import dev.akkad.store.TracedNames.Inode;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LogScan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a directory tree holds after some of a {@link TracedProcess}'s system calls, had the power failed then. Only
 * synced bytes are certain; {@link TracedNames} has the rules for names.
 */
final class TracedDisk {
    private static final int SECTOR_BYTES = 512;

    /** What becomes of the unsynced bytes of a file. */
    enum Tail {
        LOST,
        /** The new length arrived, but no data. */
        ZEROED,
        /** The data arrived up to any byte; but a sector is overwritten whole or not at all. */
        TORN,
        /** Any sectors arrived. */
        SCATTERED,
        WHOLE
    }

    /** A file's bytes, a symbolic link's target, or with neither a directory. */
    record Entry(@Nullable Bytes bytes, @Nullable Path target) {}

    /** The arrays never change. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Content(byte[] written, byte[] synced) {}

    private static final class Descriptor {
        private final Inode inode;
        private final boolean appends;
        private long position;

        private Descriptor(Inode inode, boolean appends) {
            this.inode = inode;
            this.appends = appends;
        }
    }

    /**
     * The native driver writes through memory, unseen by the tracer. It only appends, so its bytes are taken from the
     * finished file.
     *
     * @param ends where the writes end that are not yet synced
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Mapping(Inode inode, byte[] finished, Deque<Integer> ends) {}

    private final Path root;
    private final TracedProcess process;
    private final TracedNames names;
    private final Map<Inode, Content> contents = new HashMap<>();
    private final Map<Long, Descriptor> descriptors = new HashMap<>();
    private final Map<String, Mapping> mappings = new HashMap<>();

    private TracedDisk(Path root, TracedProcess process, TracedNames names) {
        this.root = root;
        this.process = process;
        this.names = names;
    }

    /** Begins with what is below {@code root} now, all of it durable. */
    static TracedDisk of(Path root, TracedProcess process) throws IOException {
        TracedDisk disk = new TracedDisk(root, process, new TracedNames(root));
        SortedMap<Path, Entry> image = read(root);
        restore(root, image); // without the files that images leave out
        image.forEach((path, entry) -> {
            Inode inode = disk.names.create(path, entry.bytes == null && entry.target == null, entry.target);
            if (entry.bytes != null) {
                disk.contents.put(inode, new Content(entry.bytes.unsafeArray(), entry.bytes.unsafeArray()));
            }
        });
        disk.names.syncAll();
        return disk;
    }

    /** The disk as the next process finds it if this one is killed now: what is unsynced is visible, and unsynced. */
    TracedDisk killed() {
        TracedDisk copy = new TracedDisk(root, process, names.copy());
        copy.contents.putAll(contents);
        return copy;
    }

    static boolean isSync(SystemCalls.Call call) {
        return call.name().endsWith("sync");
    }

    /** Every effect of a call except durability. */
    void begin(SystemCalls.Call call) throws IOException {
        if (call.name().matches("(open|mkdir|rmdir|unlink|rename|link|symlink)(at2?)?")) {
            changeNames(call);
        } else if (isSync(call)) {
            revealMapped(call);
        } else {
            Descriptor open = descriptors.get(descriptor(call));
            if (open != null) {
                changeBytes(call, open);
            }
        }
    }

    private void changeNames(SystemCalls.Call call) {
        List<Path> paths = strings(call).stream()
                .map(bytes -> Path.of(new String(bytes, UTF_8)).normalize())
                .toList();
        Path path = paths.get(paths.size() - 1);
        if (!path.startsWith(root)) {
            return;
        }
        switch (call.name().replaceAll("at2?$", "")) {
            case "mkdir" -> names.create(path, true, null);
            case "symlink" -> names.create(path, false, paths.get(0));
            case "link" -> names.link(paths.get(0), path);
            case "rename" -> names.rename(paths.get(0), path);
            case "open" -> open(call, path);
            default -> names.delete(path);
        }
    }

    private void open(SystemCalls.Call call, Path path) {
        Inode inode = names.find(path);
        if (inode == null) {
            inode = names.create(path, false, null);
            contents.put(inode, new Content(new byte[0], new byte[0]));
        } else if (call.arguments().contains("O_TRUNC")) {
            replace(inode, new byte[0]);
        }
        descriptors.put(call.result(), new Descriptor(inode, call.arguments().contains("O_APPEND")));
    }

    private void changeBytes(SystemCalls.Call call, Descriptor open) throws IOException {
        switch (call.name()) {
            case "lseek" -> open.position = call.result();
            case "ftruncate" -> replace(open.inode, Arrays.copyOf(written(open.inode), (int) call.numberFromEnd(0)));
            case "pwrite64" -> write(open.inode, call.numberFromEnd(0), data(call));
            case "write", "writev" -> append(open, data(call));
            case "sendfile", "copy_file_range" -> {
                Descriptor source = descriptors.get(number(call, call.name().equals("sendfile") ? 1 : 0));
                int from = (int) source.position;
                source.position += call.result();
                append(open, Arrays.copyOfRange(written(source.inode), from, (int) source.position));
            }
            case "mmap" -> {
                Mapping known = mappings.get(call.file());
                if (call.arguments().contains("PROT_WRITE") && (known == null || !known.inode.equals(open.inode))) {
                    Path file = process.file(descriptor(call));
                    mappings.put(
                            call.file(), new Mapping(open.inode, Files.readAllBytes(file), ends(call.file(), file)));
                }
            }
            default -> {}
        }
    }

    private void append(Descriptor open, byte[] data) {
        long at = open.appends ? written(open.inode).length : open.position;
        write(open.inode, at, data);
        open.position = at + data.length;
    }

    private void write(Inode inode, long at, byte[] data) {
        byte[] bytes = Arrays.copyOf(written(inode), Math.max(written(inode).length, (int) at + data.length));
        System.arraycopy(data, 0, bytes, (int) at, data.length);
        replace(inode, bytes);
    }

    private byte[] written(Inode inode) {
        return contents.get(inode).written;
    }

    private void replace(Inode inode, byte[] written) {
        contents.put(inode, new Content(written, contents.get(inode).synced));
    }

    /** The driver ends each write with one {@code msync}, and syncs the parts that it has unmapped before that. */
    private void revealMapped(SystemCalls.Call sync) {
        Mapping mapping = mappings.get(sync.file());
        if (mapping != null && mapping.inode.equals(synced(sync)) && !mapping.ends.isEmpty()) {
            int end = sync.name().equals("msync") ? mapping.ends.remove() : mapping.ends.element();
            write(mapping.inode, 0, Arrays.copyOf(mapping.finished, Math.min(end, mapping.finished.length)));
        }
    }

    /** A table is synced once, a log after each write, a manifest after each but the first. */
    private static Deque<Integer> ends(String name, Path file) throws IOException {
        Deque<Integer> ends = new ArrayDeque<>();
        if (name.endsWith(".sst") || name.endsWith(".dbtmp")) {
            ends.add(Integer.MAX_VALUE);
            return ends;
        }
        try (LogScan scan = new LogScan(file)) {
            while (scan.next(OutputStream.nullOutputStream())) {
                ends.add((int) scan.wholeBytes());
            }
        }
        if (!name.endsWith(".log") && ends.size() > 1) {
            ends.remove();
        }
        return ends;
    }

    private @Nullable Inode synced(SystemCalls.Call sync) {
        if (sync.name().equals("msync")) {
            Mapping mapping = mappings.get(sync.file());
            return mapping == null ? null : mapping.inode;
        }
        Descriptor open = descriptors.get(descriptor(sync));
        return open == null ? null : open.inode;
    }

    /** A sync returns. */
    void finish(SystemCalls.Call sync) {
        Inode inode = synced(sync);
        if (inode == null) {
            return;
        }
        names.sync(inode);
        Content file = contents.get(inode);
        if (file != null) {
            byte[] synced = Arrays.copyOf(file.synced, file.written.length);
            long bytes = sync.name().equals("msync") ? sync.numberFromEnd(1) : synced.length;
            copy(file.written, synced, (int) sync.offset(), (int) bytes);
            contents.put(inode, new Content(file.written, synced));
        }
    }

    /** What a process sees now. */
    SortedMap<Path, Entry> visible() {
        return cut(change -> true, () -> Tail.WHOLE, new Random(0));
    }

    /** What a power cut leaves. Both functions are asked only about what is not synced. */
    SortedMap<Path, Entry> cut(Predicate<Change> survives, Supplier<Tail> tails, Random random) {
        SortedMap<Path, Entry> image = new TreeMap<>();
        names.tree(survives).forEach((path, inode) -> {
            Content file = contents.get(inode);
            if (file == null) {
                image.put(path, new Entry(null, inode.target()));
            } else if (!isInfoLog(path)) {
                boolean isSynced = Arrays.equals(file.written, file.synced);
                image.put(path, new Entry(Bytes.wrap(isSynced ? file.synced : left(file, tails.get(), random)), null));
            }
        });
        return image;
    }

    private static byte[] left(Content file, Tail tail, Random random) {
        int length = file.written.length;
        byte[] bytes = Arrays.copyOf(file.synced, length);
        return switch (tail) {
            case LOST -> file.synced;
            case ZEROED -> bytes;
            case TORN -> {
                int end = random.nextInt(Math.min(length, Arrays.mismatch(file.written, file.synced)), length + 1);
                end -= end < file.synced.length ? end % SECTOR_BYTES : 0;
                copy(file.written, bytes, 0, end);
                yield Arrays.copyOf(bytes, Math.max(end, Math.min(length, file.synced.length)));
            }
            case SCATTERED -> {
                for (int at = 0; at < length; at += SECTOR_BYTES) {
                    copy(file.written, bytes, at, random.nextInt(4) > 0 ? SECTOR_BYTES : 0);
                }
                yield bytes;
            }
            case WHOLE -> file.written;
        };
    }

    private static void copy(byte[] from, byte[] to, int at, int bytes) {
        int length = Math.min(bytes, Math.min(from.length, to.length) - at);
        if (length > 0) {
            System.arraycopy(from, at, to, at, length);
        }
    }

    /** Nobody reads these, and they would make equal images differ. */
    private static boolean isInfoLog(Path path) {
        return path.endsWith("LOG") || path.endsWith("LOG.old");
    }

    static SortedMap<Path, Entry> read(Path root) throws IOException {
        SortedMap<Path, Entry> image = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(root)) {
            for (Path path : walk.skip(1).filter(path -> !isInfoLog(path)).toList()) {
                boolean isFile = Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
                image.put(
                        path,
                        new Entry(
                                isFile ? Bytes.wrap(Files.readAllBytes(path)) : null,
                                Files.isSymbolicLink(path) ? Files.readSymbolicLink(path) : null));
            }
        }
        return image;
    }

    /** Replaces all below {@code root} by an image. */
    static void restore(Path root, SortedMap<Path, Entry> image) throws IOException {
        Directories.delete(root);
        Files.createDirectory(root);
        for (Map.Entry<Path, Entry> named : image.entrySet()) {
            Entry entry = named.getValue();
            if (entry.bytes != null) {
                Files.write(named.getKey(), entry.bytes.unsafeArray());
            } else if (entry.target != null) {
                Files.createSymbolicLink(named.getKey(), entry.target);
            } else {
                Files.createDirectory(named.getKey());
            }
        }
    }

    /** The descriptor that a call writes to. */
    private static long descriptor(SystemCalls.Call call) {
        return number(call, call.name().equals("mmap") ? 4 : call.name().equals("copy_file_range") ? 2 : 0);
    }

    private static long number(SystemCalls.Call call, int place) {
        String argument = call.arguments().split(", ", place + 2)[place];
        return Long.parseLong(argument.split("<", 2)[0]);
    }

    private static byte[] data(SystemCalls.Call call) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        strings(call).forEach(all::writeBytes);
        return Arrays.copyOf(all.toByteArray(), (int) call.result());
    }

    /** The quoted arguments, without the escapes of {@code strace -x}. */
    private static List<byte[]> strings(SystemCalls.Call call) {
        String text = call.arguments();
        List<byte[]> strings = new ArrayList<>();
        for (int at = text.indexOf('"'); at >= 0; at = text.indexOf('"', at + 1)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            while (text.charAt(++at) != '"') {
                if (text.charAt(at) != '\\') {
                    bytes.write(text.charAt(at));
                } else if (text.charAt(++at) == 'x') {
                    bytes.write(Integer.parseInt(text, at + 1, at + 3, 16));
                    at += 2;
                } else {
                    bytes.write("\t\n\013\f\r\"\\".charAt("tnvfr\"\\".indexOf(text.charAt(at))));
                }
            }
            strings.add(bytes.toByteArray());
        }
        return strings;
    }
}
