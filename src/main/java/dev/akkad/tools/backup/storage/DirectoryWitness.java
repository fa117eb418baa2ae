package dev.akkad.tools.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.store.level.Directories;
import dev.akkad.tools.file.PrivateFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * A witness in a shared directory. It may be mounted or unmounted at any time, so every request checks it anew.
 *
 * @param others directories into which no symbolic link may lead the witness
 */
record DirectoryWitness(Path root, List<Path> others) implements WitnessObjects {
    private static final String MARKER = "0-marker";
    private static final String UPLOAD = ".akkad-upload-";

    /** Others, such as lost+found, may be unreadable. */
    private static final String FOLDERS = "[0-9a-f]".repeat(16);

    private static final String MODE = "unix:mode";

    /** Without setuid and setgid, which systemd forbids. A folder has inherited its group before its mode is set. */
    private static final int PERMISSIONS_AND_STICKY_BIT = 01777;

    /**
     * The folder gets the witness's own permissions, whatever the umask, because the members may be different users. It
     * gets its name only then, because a folder that the other cannot read would fail all its listings.
     */
    @Override
    public void createFolder(String folder) throws IOException {
        Path real = checkedRoot();
        Path unnamed = Files.createDirectory(real.resolve(UPLOAD + UUID.randomUUID()));
        try {
            Files.setAttribute(unnamed, MODE, (int) Files.getAttribute(real, MODE) & PERMISSIONS_AND_STICKY_BIT);
            Files.move(unnamed, real.resolve(folder));
        } finally {
            Files.deleteIfExists(unnamed);
        }
        Directories.sync(real);
    }

    @Override
    public boolean create(String name, String content) throws IOException {
        Path file = checkedRoot().resolve(name);
        if (!file.endsWith(MARKER)) {
            Files.newInputStream(file.resolveSibling(MARKER)).close(); // without it, this is not the real witness
        }
        Path upload = file.resolveSibling(UPLOAD + UUID.randomUUID());
        try (FileChannel channel = PrivateFile.create(upload)) {
            Files.setPosixFilePermissions(upload, PosixFilePermissions.fromString("rw-r--r--"));
            Channels.newOutputStream(channel).write(content.getBytes(UTF_8));
            channel.force(true);
            return DirectoryStorage.link(file, upload, "a witness");
        } finally {
            Files.deleteIfExists(upload);
        }
    }

    @Override
    public Optional<String> read(String name) throws IOException {
        Path file = checkedRoot().resolve(name);
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(new String(in.readNBytes(OBJECT_BYTES_MAX), UTF_8));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public Set<String> list() throws IOException {
        Set<String> names = new HashSet<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(checkedRoot(), FOLDERS)) {
            for (Path folder : folders) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "[!.]*")) {
                    files.forEach(file -> WitnessObjects.add(names, folder.getFileName() + "/" + file.getFileName()));
                }
            }
        }
        return names;
    }

    @SuppressWarnings("StreamResourceLeak") // it is closed at once
    private Path checkedRoot() throws IOException {
        Files.newDirectoryStream(root).close(); // an automounter mounts it only now
        Path real = root.toRealPath();
        Optional<String> objection = Mounts.objection(real)
                .or(() -> others.stream()
                        .filter(other -> real.startsWith(other) || other.startsWith(real))
                        .findFirst()
                        .map(other -> "it leads to " + real + ", which overlaps " + other));
        if (objection.isPresent()) {
            throw new IOException(root + " cannot be a witness: " + objection.get());
        }
        return real;
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
