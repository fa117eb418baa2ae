package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.TextFiles;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.level.Directories;
import dev.akkad.tools.file.PrivateFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The files below one directory as they will be. Nothing is written before {@link #commit}. Names are relative. */
final class Draft {
    private final Path root;

    /** In the order of their writing; null = the file is deleted. */
    private final Map<String, byte @Nullable []> changes = new LinkedHashMap<>();

    private final Set<String> readableByAll = new HashSet<>();

    Draft(Path root) {
        this.root = root;
    }

    Path path(String name) {
        return root.resolve(name);
    }

    /** Null if there is no such file. */
    byte @Nullable [] read(String name) throws IOException {
        if (changes.containsKey(name)) {
            return changes.get(name);
        }
        return Files.isRegularFile(path(name)) ? Files.readAllBytes(path(name)) : null;
    }

    /** Empty if there is no such file. */
    String text(String name) throws IOException {
        byte[] bytes = read(name);
        return bytes == null ? "" : TextFiles.decode(bytes);
    }

    boolean exists(String name) {
        return changes.containsKey(name) ? changes.get(name) != null : Files.isRegularFile(path(name));
    }

    /** The names of the files in a folder, whose name ends with a slash. */
    SortedSet<String> filesIn(String folder) throws IOException {
        SortedSet<String> names = new TreeSet<>();
        if (Files.isDirectory(path(folder))) {
            Directories.list(path(folder))
                    .forEach(file -> names.add(file.getFileName().toString()));
        }
        changes.keySet().stream()
                .filter(name -> name.startsWith(folder) && name.indexOf('/', folder.length()) < 0)
                .forEach(name -> names.add(name.substring(folder.length())));
        names.removeIf(name -> !exists(folder + name));
        return names;
    }

    void write(String name, String text) throws IOException {
        write(name, text.getBytes(UTF_8));
    }

    /** @param bytes null deletes the file */
    void write(String name, byte @Nullable [] bytes) throws IOException {
        changes.remove(name); // a record that is written again must still come after its file
        if (!Arrays.equals(read(name), bytes)) {
            changes.put(name, bytes);
        }
    }

    void delete(String name) throws IOException {
        write(name, (byte[]) null);
    }

    /** Any other file is readable only by its owner. */
    void makeReadableByAll(String name) {
        readableByAll.add(name);
    }

    /** Has this file replaced before all others. */
    void putFirst(String name) {
        if (changes.containsKey(name)) {
            Map<String, byte @Nullable []> rest = new LinkedHashMap<>(changes);
            changes.keySet().retainAll(Set.of(name));
            changes.putAll(rest);
        }
    }

    boolean hasChanged(String prefix) {
        return changes.keySet().stream().anyMatch(name -> name.startsWith(prefix));
    }

    /** Writes all files under other names first, so that a full disk changes nothing, and then renames them. */
    void commit() throws IOException {
        Deque<Path> made = new ArrayDeque<>();
        try {
            for (Map.Entry<String, byte @Nullable []> change : changes.entrySet()) {
                if (change.getValue() != null) {
                    stage(change.getKey(), change.getValue(), made);
                }
            }
        } catch (IOException e) {
            for (Path path : made) {
                Files.deleteIfExists(path);
            }
            throw e;
        }
        for (String name : List.copyOf(changes.keySet())) {
            if (changes.remove(name) == null) {
                Files.deleteIfExists(path(name));
            } else {
                Files.move(staged(name), path(name), StandardCopyOption.ATOMIC_MOVE);
                Directories.syncName(path(name));
            }
        }
    }

    private void stage(String name, byte[] bytes, Deque<Path> made) throws IOException {
        Path file = staged(name);
        createParent(file, readableByAll.contains(name), made);
        made.push(file);
        try (PrivateFile out = new PrivateFile(file)) {
            out.write(ByteBuffer.wrap(bytes));
            out.publish();
        }
        if (readableByAll.contains(name)) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
        Ownership.follow(file.resolveSibling("."), file);
    }

    private static void createParent(Path file, boolean isReadableByAll, Deque<Path> made) throws IOException {
        Path parent = Objects.requireNonNull(file.toAbsolutePath().getParent());
        if (Files.isDirectory(parent)) {
            return;
        }
        createParent(parent, isReadableByAll, made);
        if (isReadableByAll) {
            Files.createDirectory(parent);
        } else {
            Directories.createPrivate(parent);
        }
        made.push(parent);
        Ownership.follow(parent.resolve(".."), parent);
    }

    private Path staged(String name) {
        return path(name).resolveSibling("." + path(name).getFileName() + ".new");
    }
}
