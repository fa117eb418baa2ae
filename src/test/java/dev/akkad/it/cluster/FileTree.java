package dev.akkad.it.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A directory with all below it: to compare, to copy, to damage. */
public final class FileTree {
    private FileTree() {}

    /** The contents of every file and directory, by path below {@code root}. */
    public static SortedMap<Path, String> hashes(Path root) throws IOException {
        SortedMap<Path, String> hashes = new TreeMap<>();
        for (Path path : all(root)) {
            hashes.put(root.relativize(path), Files.isDirectory(path) ? "directory" : hash(Files.readAllBytes(path)));
        }
        return hashes;
    }

    /** The same for a witness, without the uploads that come and go whenever a running member checks it. */
    public static SortedMap<Path, String> objects(Path witness) throws IOException {
        SortedMap<Path, String> hashes = new TreeMap<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(witness)) {
            for (Path child : children) {
                if (Files.isDirectory(child)) {
                    hashes.put(child, "directory");
                    hashes.putAll(objects(child));
                } else if (!child.getFileName().toString().startsWith(".akkad-upload-")) {
                    hashes.put(child, hash(Files.readAllBytes(child)));
                }
            }
        }
        return hashes;
    }

    /** Copies {@code from} to {@code to}, which does not exist. */
    public static void copy(Path from, Path to) throws IOException {
        for (Path path : all(from)) {
            Files.copy(path, to.resolve(from.relativize(path)));
        }
    }

    /** Makes {@code to} the same as {@code from}. */
    public static void replace(Path from, Path to) throws IOException {
        delete(to);
        copy(from, to);
    }

    public static void delete(Path root) {
        if (!Files.exists(root)) {
            return;
        }
        try (Stream<Path> files = Files.walk(root)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Bytes of all files; those that vanish meanwhile may or may not count, all others do. */
    public static long bytes(Path root) {
        File[] children = root.toFile().listFiles();
        return children == null
                ? root.toFile().length()
                : Stream.of(children).mapToLong(child -> bytes(child.toPath())).sum();
    }

    /** The largest file directly in {@code directory} whose name matches. */
    public static Path largest(Path directory, String name) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow(() -> new AssertionError("no " + name + " in " + directory));
        }
    }

    public static void flipByteInTheMiddle(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--; // space that was reserved but never written
        }
        bytes[end / 2] ^= 1;
        Files.write(file, bytes);
    }

    private static List<Path> all(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.sorted().toList();
        }
    }

    private static String hash(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java has SHA-256", e);
        }
    }
}
