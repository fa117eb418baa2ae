package dev.akkad.store.directory;

import static dev.akkad.store.level.Tenancy.own;

import dev.akkad.base.Shell;
import dev.akkad.store.journal.JournalDamagedException;
import dev.akkad.store.journal.JournalFiles;
import dev.akkad.store.journal.JournalMark;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The paths inside a data directory, and the check that a directory is akkad's.
 *
 * <pre>{@code
 * DIR/member/lock            held while in use
 *            identity        format, owner and current store; written last when founding
 *            journal/N/      the journal's segments, each a LevelDB
 *            wal-dir         with --wal-dir, a link to the directory that holds journal/
 *            journal.mark    high-water mark of the journal
 *            history/        with --keep-log, the records dropped from the journal
 *            tables-N/       the store; N = index of its initial snapshot, 0 = none
 *            incoming-N.part a snapshot being received
 *            received-N/     a received snapshot, whole and synced, not adopted yet
 *            reserve         deleted to free space when the disk is nearly full
 *            wal/            empty: scripts written for etcd take it to mean that the member has joined
 *            snap            a plain file where etcd needs a directory, so that etcd stops before it writes
 *            store-N/        format 1: the store, a LevelDB; the highest N is current
 *            incoming-N/     format 1: a received snapshot
 *            journal/        format 1: itself one LevelDB
 * DIR/restoring/             a running or interrupted restore
 * }</pre>
 */
public final class DataDirLayout {
    private static final String STORE = "tables-";
    private static final String RECEIVED = "received-";
    private static final Pattern OURS = Pattern.compile("(wal-dir|identity|superseded)(\\.tmp)?|damaged|"
            + "lock|journal|journal\\.mark|history|reserve|wal|snap|(tables|received|store|incoming)-\\d+(\\.part)?");
    /** Entries that an empty volume has, or that remain when an operator removes {@code member}. */
    private static final Pattern HARMLESS = Pattern.compile("lost\\+found|member\\.(etcd|damaged)|fixtures|\\..*");

    private static final String RESTORING = "restoring";

    private final Path root;
    private final Path member;

    public DataDirLayout(Path root) {
        this.root = root;
        this.member = root.resolve("member");
    }

    public Path root() {
        return root;
    }

    public Path member() {
        return member;
    }

    public Path identity() {
        return member.resolve("identity");
    }

    public Path journal() {
        return (Files.exists(journalHome(), LinkOption.NOFOLLOW_LINKS) ? journalHome() : member).resolve("journal");
    }

    public Path journalHome() {
        return member.resolve("wal-dir");
    }

    /** Whether the link to the journal dangles, for example because its volume is not mounted. */
    boolean isJournalAway() {
        return Files.isSymbolicLink(journalHome()) && !Files.exists(journalHome());
    }

    /**
     * Creates {@code wal} and {@code snap} in a founded directory. Without the latter etcd would start here with no
     * data, which looks like total loss. Format 1 had an empty {@code proxy} for that.
     */
    public void keepEtcdOut() throws IOException {
        if (!Files.isRegularFile(member.resolve("snap"))) {
            Files.deleteIfExists(own(member.resolve("snap"))); // an empty directory that a script made
            Files.createFile(own(member.resolve("snap")));
            Directories.sync(member);
        }
        Directories.createPrivate(member.resolve("wal"));
        Path proxy = root.resolve("proxy");
        if (Files.isDirectory(proxy, LinkOption.NOFOLLOW_LINKS)) {
            var unused = own(proxy).toFile().delete(); // fails if it is not empty, and then it is not ours
        }
    }

    /** Whether etcd or etcdutl wrote {@code member}. */
    public boolean isEtcds() {
        String[] logs = member.resolve("wal").toFile().list((directory, name) -> name.endsWith(".wal"));
        String[] snap = member.resolve("snap").toFile().list();
        boolean hasSnap = snap == null ? Files.isDirectory(member.resolve("snap")) : snap.length > 0;
        return hasSnap || logs != null && logs.length > 0;
    }

    /** Whether the journal has never held a record. */
    public boolean isJournalUnwritten() throws IOException {
        JournalMark.Content mark = JournalMark.read(journalMark());
        return mark != null && mark.last() == 0;
    }

    /** Throws if the journal is missing: acknowledged writes would be lost. */
    public void requireJournal() throws IOException {
        String gone = "data directory " + root + " is damaged: ";
        if (!Files.exists(journalMark())) {
            throw new JournalDamagedException(gone + "its journal.mark is missing" + JournalDamagedException.ADVICE);
        }
        if (!isJournalUnwritten() && !isJournalAway() && !JournalFiles.exists(journal())) {
            throw new JournalDamagedException(gone + "its journal is missing" + JournalDamagedException.ADVICE);
        }
    }

    public Path journalMark() {
        return member.resolve("journal.mark");
    }

    public Path history() {
        return member.resolve("history");
    }

    public Path reserve() {
        return member.resolve("reserve");
    }

    public Path store(long index) {
        return member.resolve(STORE + index);
    }

    public Path existingStore(long index) throws IOException {
        return existing(store(index));
    }

    /** The current store of format 1. */
    public Path format1Store() throws IOException {
        List<Long> indexes = numbered("store-");
        return existing(member.resolve("store-" + (indexes.isEmpty() ? 0 : indexes.get(indexes.size() - 1))));
    }

    private Path existing(Path store) throws IOException {
        if (!Files.isDirectory(store)) {
            throw new DamagedException("data directory " + root + " is damaged: its store is missing");
        }
        return store;
    }

    public Path received(long index) {
        return member.resolve(RECEIVED + index);
    }

    public Path incomingPartial(long index) {
        return member.resolve("incoming-" + index + ".part");
    }

    /** Where a restore builds the directory before moving it into place. */
    public Path restoring() {
        return root.resolve(RESTORING);
    }

    /** Whether the directory is empty, apart from harmless entries and the remains of a restore. */
    public boolean isEmptyButForRestore() throws IOException {
        if (!Files.isDirectory(root)) {
            return false;
        }
        for (Path path : Directories.list(root)) {
            String name = path.getFileName().toString();
            if (!name.equals(RESTORING) && !isHarmless(path)) {
                return false;
            }
        }
        return true;
    }

    /** Also accepts an empty directory, and a {@code --wal-dir} inside the data directory. */
    private static boolean isHarmless(Path path) throws IOException {
        return HARMLESS.matcher(path.getFileName().toString()).matches()
                || !path.endsWith("member")
                        && Files.isDirectory(path)
                        && Directories.list(path).stream()
                                .allMatch(
                                        inner -> inner.getFileName().toString().matches("lost\\+found|akkad-\\d+"));
    }

    /** Deletes what was being written when a process ended. */
    public void deletePartialFiles() throws IOException {
        for (Path path : named(".*\\.(part|tmp)")) {
            Directories.delete(path);
        }
    }

    /** Indexes of store directories, ascending. */
    public List<Long> stores() throws IOException {
        return numbered(STORE);
    }

    /** Indexes of received snapshots, ascending. */
    public List<Long> received() throws IOException {
        return numbered(RECEIVED);
    }

    private List<Long> numbered(String prefix) throws IOException {
        return named(prefix + "\\d{1,18}").stream()
                .map(DataDirLayout::index)
                .sorted()
                .toList();
    }

    /** The N of a store or a received snapshot, in either format. */
    public static long index(Path store) {
        return Long.parseLong(store.getFileName().toString().replaceFirst(".*-", ""));
    }

    /** The entries of {@code member} whose names match. */
    public List<Path> named(String pattern) throws IOException {
        return Directories.named(member, pattern);
    }

    /** Throws if {@code member} holds anything that is not akkad's. Writes nothing. */
    public void inspect() throws IOException {
        if (!Files.exists(root)) {
            return;
        }
        if (!Files.isDirectory(root)) {
            throw new IOException("data directory " + root + " is not a directory");
        }
        if (!Files.exists(member)) {
            if (Files.exists(restoring())) {
                throw new IOException("data directory " + root + " holds a restore that did not finish: restore again,"
                        + " or remove " + restoring());
            }
            if (Files.exists(root.resolve("journal.mark")) || Files.exists(root.resolve("snap/db"))) {
                throw foreign("it is itself a member directory; --data-dir names the one above");
            }
            return;
        }
        if (isEtcds()) {
            throw foreign("it was written by etcd. While etcd runs: etcdctl snapshot save backup.db;"
                    + " then for each member, with its --name and --initial-* flags:"
                    + " akkadutl snapshot restore backup.db --bump-revision 0 --data-dir "
                    + Shell.quote(root + ".akkad"));
        }
        for (Path path : Directories.list(member)) {
            if (!OURS.matcher(path.getFileName().toString()).matches()) {
                throw foreign("it holds member/" + path.getFileName());
            }
        }
        if (!Files.exists(identity()) && hasHadJournal()) {
            throw foreign("it has a journal but no identity");
        }
    }

    /** The mark counts too, because a start deletes the store of a directory that it takes for new. */
    private boolean hasHadJournal() throws IOException {
        JournalMark.Content mark = Files.exists(journalMark()) ? JournalMark.read(journalMark()) : null;
        return Files.exists(journal()) || mark != null && mark.last() > 0;
    }

    private IOException foreign(String why) {
        return new IOException("data directory " + root + " is not akkad's: " + why);
    }
}
