package dev.akkad.base.input;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** Paths from {@link Typed} text, with every byte preserved. */
public final class TypedPaths {
    /** Kept open until the process exits. */
    private static final Queue<FileChannel> NAMED_BY_DESCRIPTOR = new ConcurrentLinkedQueue<>();

    private TypedPaths() {}

    public static Path of(String text) {
        if (Typed.isSpelled(text)) {
            return Path.of(text);
        }
        // A URI is the only way to build a Path from raw bytes, without a charset.
        String escaped =
                HexFormat.of().withPrefix("%").formatHex(Typed.bytes(text)).replaceAll("(%2f)+", "/");
        Path absolute = Path.of(URI.create((text.startsWith("/") ? "file://" : "file:///") + escaped));
        Path path = text.startsWith("/") ? absolute : absolute.subpath(0, absolute.getNameCount());
        return Files.isDirectory(path) ? byDescriptor(path) : path;
    }

    /** For a directory that may not exist yet. It is created now if the JDK cannot encode its name. */
    public static Path directory(String text) {
        if (!Typed.isSpelled(text) && !Files.exists(of(text))) {
            try {
                Files.createDirectories(
                        of(text), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return of(text);
    }

    /** Names a directory through {@code /proc/self/fd}, because LevelDB's drivers need a path that is valid text. */
    private static Path byDescriptor(Path directory) {
        try {
            NAMED_BY_DESCRIPTOR.add(FileChannel.open(directory));
            try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
                return open.filter(descriptor -> isSame(descriptor, directory))
                        .findFirst()
                        .orElseThrow()
                        .resolve(".");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isSame(Path descriptor, Path directory) {
        try {
            return Files.isSameFile(descriptor, directory);
        } catch (IOException e) {
            return false; // closed meanwhile
        }
    }
}
