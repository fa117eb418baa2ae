package dev.akkad.tools.backup.storage;

import dev.akkad.store.level.Directories;
import dev.akkad.tools.file.PrivateFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/** Objects as files. A file gets its name by a hard link, which unlike a rename fails if the name exists. */
public final class DirectoryStorage implements Storage {
    private static final String UPLOAD = ".akkad-upload-";

    private final Path root;

    public DirectoryStorage(Path root) {
        this.root = root;
    }

    @Override
    public Map<String, Long> list() throws IOException {
        Map<String, Long> objects = new TreeMap<>();
        for (Path entry : Directories.list(root)) {
            if (!Files.isDirectory(entry)) {
                addFile(entry, objects);
            } else if (!entry.endsWith("lost+found")) {
                addFiles(entry, objects);
            }
        }
        return objects;
    }

    private void addFiles(Path directory, Map<String, Long> objects) throws IOException {
        try {
            for (Path file : Directories.list(directory)) {
                addFile(file, objects);
            }
        } catch (NoSuchFileException e) {
            // Another program's retention has just deleted it.
        }
    }

    private void addFile(Path file, Map<String, Long> objects) throws IOException {
        try {
            if (!isUpload(file)) {
                objects.put(root.relativize(file).toString(), Files.size(file));
            }
        } catch (NoSuchFileException e) {
            // Another program's retention has just deleted it.
        }
    }

    private static boolean isUpload(Path file) {
        return file.getFileName().toString().startsWith(UPLOAD);
    }

    @Override
    public InputStream open(String name) throws IOException {
        return Files.newInputStream(root.resolve(name));
    }

    @Override
    public byte[] head(String name, int bytes) throws IOException {
        try (InputStream in = open(name)) {
            return in.readNBytes(bytes);
        }
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        Path file = root.resolve(name).toAbsolutePath();
        Path directory = Objects.requireNonNull(file.getParent());
        if (!name.contains("/")) {
            createDirectory(directory); // only then, so that a volume that has been unmounted is not replaced
        }
        Path upload = root.resolve(UPLOAD + UUID.randomUUID());
        try (FileChannel channel = PrivateFile.create(upload)) {
            content.writeTo(Channels.newOutputStream(channel));
            channel.force(true);
            createDirectory(directory);
            return link(file, upload, "a backup");
        } finally {
            Files.deleteIfExists(upload);
        }
    }

    /** Syncs the name even if another program made it: that one may have been killed before its own sync. */
    static boolean link(Path file, Path upload, String purpose) throws IOException {
        try {
            Files.createLink(file, upload);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (FileSystemException e) {
            if (!String.valueOf(e.getReason())
                    .matches("Operation not (supported|permitted)|Function not implemented")) {
                throw e;
            }
            throw (IOException) new FileSystemException(
                            null, null, "its file system has no hard links, which " + purpose + " needs")
                    .initCause(e);
        } finally {
            Directories.syncName(file);
        }
    }

    private static void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Directories.syncName(directory);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(root.resolve(name));
        if (name.contains("/")) {
            try {
                Files.deleteIfExists(root.resolve(name.substring(0, name.indexOf('/'))));
            } catch (DirectoryNotEmptyException e) {
                // It goes with its last object.
            }
        }
    }

    @Override
    public void abortUploads(Instant idleSince, Predicate<String> isOurs) throws IOException {
        for (Path file : Directories.list(root)) {
            if (isUpload(file) && file.toFile().lastModified() < idleSince.toEpochMilli()) {
                Files.deleteIfExists(file);
            }
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return root.toString();
    }
}
