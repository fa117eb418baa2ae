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
 * Where things lie below a data directory, and whether what lies there is ours.
 *
 * <pre>{@code
 * DIR/member/lock            held while in use
 *            identity        whose directory it is; written last when it is founded
 *            journal/        LevelDB
 *            wal-dir         a link to where journal/ is, if it is not here
 *            journal.mark    high-water mark of the journal
 *            history/        what compactions dropped from the journal, if it is to be kept
 *            store-N/        LevelDB; the highest N counts, N = index of the snapshot it began as, 0 = from nothing
 *            incoming-N/     a received snapshot, whole and synced, not adopted yet
 *            incoming-N.part a snapshot being received
 *            reserve         space to give up when the disk is full
 * DIR/proxy/                 empty: etcd refuses a directory that has it beside member
 * DIR/restoring/             a restore that is under way, or was cut short
 * }</pre>
 */
final class DataDirLayout {
    private static final Pattern STORE = Pattern.compile("store-(\\d{1,18})");
    private static final Pattern INCOMING = Pattern.compile("incoming-(\\d{1,18})");
    private static final Pattern OURS = Pattern.compile("wal-dir(\\.tmp)?|"
            + "lock|identity|identity\\.tmp|journal|journal\\.mark|history|reserve|(store|incoming)-\\d+(\\.part)?");
    /** Found in an empty volume as well, or left when {@code member} is removed. */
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

    /** Its volume is not mounted, perhaps. */
    boolean isJournalAway() {
        return Files.isSymbolicLink(journalHome()) && !Files.exists(journalHome());
    }

    /** Where it can be made: without it etcd would start here, empty, as if all were lost. */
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

    /** Where a restore makes the directory before it moves it to its place. */
    Path restoring() {
        return root.resolve(RESTORING);
    }

    /** Whether nothing of anybody's lies here but what a restore has left behind. */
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

    /** Also {@code proxy}, and a {@code --wal-dir} in here. */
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

    /** Index of the store that counts. */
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

    /** Refuses, without writing anything, a directory whose content is not akkad's. */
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
