package dev.akkad.store;

import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * What a member with {@code --autopilot} keeps on disk while it is replaced.
 *
 * <pre>{@code
 * DIR/member/damaged   these files must not serve again; holds the reason
 * DIR/.rejoin          a cluster has run, so none may be founded; holds the lost id
 * DIR/member.damaged/  the damaged files, once the member is removed; never deleted
 * }</pre>
 */
public final class RebuildFiles {
    public static final String NOTE = ".rejoin";

    private final DataDirLayout layout;
    private final Path marker;
    private final Path note;

    public RebuildFiles(Path directory) {
        this.layout = new DataDirLayout(directory);
        this.marker = layout.member().resolve("damaged");
        this.note = directory.resolve(NOTE);
    }

    public Path aside() {
        return layout.root().resolve("member.damaged");
    }

    public boolean isMarked() {
        return Files.exists(marker);
    }

    public void mark(String reason) throws IOException {
        Files.writeString(marker, reason + "\n");
        Directories.sync(layout.member());
    }

    public void unmark() throws IOException {
        Files.delete(marker);
        Directories.sync(layout.member());
    }

    /** The bytes that are missing for a second copy of the member's files. */
    public long missingBytes() throws IOException {
        try (Stream<Path> files = Files.walk(layout.member())) {
            long used = files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
            return Math.max(0, used - layout.root().toFile().getUsableSpace());
        }
    }

    /** A journal under {@code --wal-dir} stays there, linked from the files that are set aside. */
    public void setAside() throws IOException {
        DirectoryLock.take(layout.member()).close(); // throws if another process uses the files
        Directories.rename(layout.member(), aside());
    }

    /** Present if a cluster has run: the id that this directory has lost, or 0. */
    public OptionalLong lostId() throws IOException {
        if (Files.exists(note)) {
            String text = new String(Files.readAllBytes(note), StandardCharsets.UTF_8).strip();
            return OptionalLong.of(text.matches("\\p{XDigit}{1,16}") ? Long.parseUnsignedLong(text, 16) : 0);
        }
        return isMarked() || Files.exists(aside()) ? OptionalLong.of(ownId()) : OptionalLong.empty();
    }

    private long ownId() throws IOException {
        try {
            IdentityFile file = IdentityFile.read(layout);
            return file == null ? 0 : file.identity().memberId();
        } catch (DamagedException e) {
            return 0; // the leader knows it
        }
    }

    public void noteLost(long id) throws IOException {
        Directories.createPrivate(layout.root());
        Directories.syncName(layout.root());
        Directories.replace(note, (Long.toHexString(id) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    public void deleteNote() throws IOException {
        Files.deleteIfExists(note);
    }
}
