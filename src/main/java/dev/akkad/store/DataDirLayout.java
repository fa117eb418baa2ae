package dev.akkad.store;

import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDamagedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The paths inside a data directory, and the check that a directory is akkad's.
 *
 * <pre>{@code
 * DIR/member/lock            held while in use
 *            identity        the owning cluster and member; written last when founding
 *            journal/        LevelDB
 *            wal-dir         with --wal-dir, a link to the directory that holds journal/
 *            journal.mark    high-water mark of the journal
 *            history/        with --keep-log, the records dropped from the journal
 *            store-N/        LevelDB; the highest N is current; N = index of its initial snapshot, 0 = none
 *            incoming-N/     a received snapshot, whole and synced, not adopted yet
 *            incoming-N.part a snapshot being received
 *            reserve         deleted to free space when the disk is nearly full
 * DIR/proxy/                 empty: etcd refuses a directory with both member and proxy
 * DIR/restoring/             a running or interrupted restore
 * }</pre>
 */
final class DataDirLayout {
    private static final Pattern STORE = Pattern.compile("store-(\\d{1,18})");
    private static final Pattern INCOMING = Pattern.compile("incoming-(\\d{1,18})");
    private static final Pattern OURS = Pattern.compile("wal-dir(\\.tmp)?|"
            + "lock|identity|identity\\.tmp|journal|journal\\.mark|history|reserve|(store|incoming)-\\d+(\\.part)?");
    /** Entries that an empty volume has, or that remain when an operator removes {@code member}. */
    private static final Pattern HARMLESS = Pattern.compile("lost\\+found|member\\.etcd|fixtures|\\..*");

    private static final String RESTORING = "restoring";

    private final Path root;
    private final Path member;

    DataDirLayout(Path root) {
        this.root = root;
        this.member = root.resolve("member");
    }

    Path root() {
        return root;
    }

    Path member() {
        return member;
    }

    Path identity() {
        return member.resolve("identity");
    }

    Path journal() {
        return (Files.exists(journalHome(), LinkOption.NOFOLLOW_LINKS) ? journalHome() : member).resolve("journal");
    }

    Path journalHome() {
        return member.resolve("wal-dir");
    }

    /** Whether the link to the journal dangles, for example because its volume is not mounted. */
    boolean isJournalAway() {
        return Files.isSymbolicLink(journalHome()) && !Files.exists(journalHome());
    }

    /**
     * Creates {@code proxy} if possible. Without it etcd would start here with no data, which looks like total loss.
     */
    void keepEtcdOut() throws IOException {
        Path proxy = root.resolve("proxy");
        if (proxy.toFile().mkdir()) {
            Ownership.follow(member, proxy);
        }
    }

    Path journalMark() {
        return member.resolve("journal.mark");
    }

    Path history() {
        return member.resolve("history");
    }

    Path reserve() {
        return member.resolve("reserve");
    }

    Path store(long index) {
        return member.resolve("store-" + index);
    }

    Path incoming(long index) {
        return member.resolve("incoming-" + index);
    }

    Path incomingPartial(long index) {
        return member.resolve("incoming-" + index + ".part");
    }

    /** Where a restore builds the directory before moving it into place. */
    Path restoring() {
        return root.resolve(RESTORING);
    }

    /** Whether the directory is empty, apart from harmless entries and the remains of a restore. */
    boolean isEmptyButForRestore() throws IOException {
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

    /** Also accepts the empty {@code proxy} directory, and a {@code --wal-dir} inside the data directory. */
    private static boolean isHarmless(Path path) throws IOException {
        return HARMLESS.matcher(path.getFileName().toString()).matches()
                || !path.endsWith("member")
                        && Files.isDirectory(path)
                        && Directories.list(path).stream()
                                .allMatch(
                                        inner -> inner.getFileName().toString().matches("lost\\+found|akkad-\\d+"));
    }

    /** Indexes of store directories, ascending. */
    List<Long> stores() throws IOException {
        return numbered(STORE);
    }

    /** Index of the current store. */
    long currentStore() throws IOException {
        List<Long> stores = stores();
        if (stores.isEmpty()) {
            throw new LevelDamagedException("data directory " + root + " is damaged: its store is missing");
        }
        return stores.get(stores.size() - 1);
    }

    /** Indexes of received snapshots, ascending. */
    List<Long> received() throws IOException {
        return numbered(INCOMING);
    }

    private List<Long> numbered(Pattern pattern) throws IOException {
        List<Long> indexes = new ArrayList<>();
        for (Path path : Directories.list(member)) {
            Matcher matcher = pattern.matcher(path.getFileName().toString());
            if (matcher.matches()) {
                indexes.add(Long.valueOf(matcher.group(1)));
            }
        }
        indexes.sort(null);
        return indexes;
    }

    /** Throws if the directory holds anything that is not akkad's. Writes nothing. */
    void inspect() throws IOException {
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
            for (Path path : Directories.list(root)) {
                if (!isHarmless(path)) {
                    throw foreign("it holds " + path.getFileName());
                }
            }
            return;
        }
        if (Files.exists(member.resolve("wal")) || Files.exists(member.resolve("snap"))) {
            throw foreign("it was written by etcd. While etcd runs: etcdctl snapshot save backup.db;"
                    + " then for each member, with its --name and --initial-* flags:"
                    + " akkadutl snapshot restore backup.db --data-dir " + root + ".akkad");
        }
        for (Path path : Directories.list(member)) {
            if (!OURS.matcher(path.getFileName().toString()).matches()) {
                throw foreign("it holds member/" + path.getFileName());
            }
        }
        if (!Files.exists(identity()) && Files.exists(journal())) {
            throw foreign("it has a journal but no identity");
        }
    }

    private IOException foreign(String why) {
        return new IOException("data directory " + root + " is not akkad's: " + why);
    }
}
