package dev.akkad.store.directory;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.SpaceGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a member keeps on disk while it is replaced.
 *
 * <pre>{@code
 * DIR/member/damaged   these files must not serve again; holds the reason, then the id of their history
 * DIR/.rejoin          a cluster has run, so none may be founded; holds the supersession, if there was one
 * DIR/member/superseded  a Supersession: these files serve again only if an operator keeps them
 * DIR/.dismissed       the histories against which an operator has decided, an id on each line
 * DIR/.epoch           under the Helm chart, the recovery that these files belong to
 * DIR/member.damaged/  the marked files, once the member is removed; never deleted
 * }</pre>
 */
public class RebuildFiles {
    public static final String NOTE = ".rejoin";
    public static final String EPOCH = ".epoch";
    public static final String DISMISSED = ".dismissed";
    public static final String ASIDE = "member.damaged";

    private static final String HISTORY = "history=";

    private final DataDirLayout layout;
    private final Path marker;
    private final Path note;
    private final Path superseded;
    private final Path aside;

    public RebuildFiles(Path directory) {
        this.layout = new DataDirLayout(directory);
        this.marker = layout.member().resolve("damaged");
        this.superseded = layout.member().resolve("superseded");
        this.note = directory.resolve(NOTE);
        this.aside = layout.root().resolve(ASIDE);
    }

    /** Where {@link #setAside} keeps files, for messages. */
    public String aside() {
        return aside.toString();
    }

    public boolean isMarked() {
        return Files.exists(marker);
    }

    /** Works on a full disk too, where the marker may stay empty. */
    public void mark(String reason, long history) throws IOException {
        own(marker);
        try {
            Files.writeString(marker, reason + "\n" + HISTORY + Long.toHexString(history) + "\n");
        } catch (IOException e) {
            if (!isMarked()) {
                throw e;
            }
        }
        Directories.sync(layout.member());
    }

    /** Present if the files are marked: the id of their history, or 0 if it is not known. */
    public OptionalLong markedHistory() throws IOException {
        if (!isMarked()) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(new String(Files.readAllBytes(marker), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.matches(HISTORY + "\\p{XDigit}{1,16}"))
                .mapToLong(line -> Long.parseUnsignedLong(line.substring(HISTORY.length()), 16))
                .findFirst()
                .orElse(0));
    }

    public void unmark() throws IOException {
        Files.delete(own(marker));
        Directories.sync(layout.member());
    }

    /**
     * The room for a copy of the data, above the mark at which puts stop. Beside old files it takes twice that mark,
     * at which autopilot would also clear NOSPACE.
     */
    public long spareBytes(SpaceGuard.Marks marks) {
        boolean keepsFiles = Files.exists(layout.identity()) || hasFilesAside();
        return layout.root().toFile().getUsableSpace() - (keepsFiles ? 2 : 1) * marks.lowBytes();
    }

    public boolean hasFilesAside() {
        return Files.exists(aside);
    }

    /** A journal under {@code --wal-dir} stays there, linked from the files that are set aside. */
    public void setAside() throws IOException {
        DirectoryLock.take(layout.member()).close(); // throws if another process uses the files
        Optional<Supersession> supersession = Supersession.read(superseded);
        if (supersession.isPresent()) {
            supersession.get().write(note); // the flags name nobody to ask
        }
        Directories.rename(layout.member(), aside);
    }

    /** The member that the files belong to; 0 = none, or not readable. */
    public long memberId() throws IOException {
        try {
            IdentityFile file = IdentityFile.read(layout);
            return file == null ? 0 : file.identity().memberId();
        } catch (DamagedException e) {
            return 0;
        }
    }

    /**
     * A text that changes when another directory is moved or mounted into the place of this one.
     *
     * @param withMember whether the same goes for the member's files in it
     */
    public String fingerprint(boolean withMember) throws IOException {
        try {
            BasicFileAttributes file =
                    Files.readAttributes(withMember ? layout.identity() : layout.root(), BasicFileAttributes.class);
            // No file is open meanwhile, so a new identity may get the inode of a deleted one.
            return file.fileKey() + (withMember ? " " + file.lastModifiedTime() : "");
        } catch (NoSuchFileException e) {
            return "";
        }
    }

    public boolean hasNote() {
        return Files.exists(note);
    }

    public void writeNote() throws IOException {
        Directories.createPrivate(layout.root());
        Directories.syncName(layout.root());
        Directories.replace(note, new byte[0]);
    }

    public void deleteNote() throws IOException {
        Files.deleteIfExists(own(note));
    }

    /** That of the member's files; or, until another member has begun its log here, that of the files aside. */
    public Optional<Supersession> supersession() throws IOException {
        if (Files.exists(superseded) || !hasNote()) {
            return Supersession.read(superseded);
        }
        boolean hasLog = layout.isEtcds() || Files.exists(layout.identity()) && !layout.isJournalUnwritten();
        return hasLog ? Optional.empty() : Supersession.read(note);
    }

    /** Whether the superseded files are still in their place. */
    public boolean isSuperseded() {
        return Files.exists(superseded);
    }

    public void supersede(Supersession supersession) throws IOException {
        supersession.write(superseded);
        Ownership.follow(layout.member(), superseded);
    }

    /** Lets the superseded files serve again, whatever that history's leader says. */
    public void dismiss(long history) throws IOException {
        Path file = layout.root().resolve(DISMISSED);
        String ids = Stream.concat(dismissed().stream(), Stream.of(history))
                .map(id -> Long.toHexString(id) + "\n")
                .collect(Collectors.joining());
        Directories.replace(file, ids.getBytes(StandardCharsets.UTF_8));
        Ownership.follow(layout.member(), file);
        reinstate();
    }

    /** Returns whether there were any. */
    public boolean forgetDismissals() throws IOException {
        return Files.deleteIfExists(own(layout.root().resolve(DISMISSED)));
    }

    /** Ends the supersession. */
    public void reinstate() throws IOException {
        Files.deleteIfExists(own(marker)); // set just before the files are moved
        Files.delete(own(superseded));
        Directories.sync(layout.member());
    }

    public Set<Long> dismissed() throws IOException {
        Path file = layout.root().resolve(DISMISSED);
        return (Files.exists(file) ? Files.readString(file) : "")
                .lines()
                .filter(line -> line.matches("\\p{XDigit}{1,16}"))
                .map(line -> Long.parseUnsignedLong(line, 16))
                .collect(Collectors.toSet());
    }
}
