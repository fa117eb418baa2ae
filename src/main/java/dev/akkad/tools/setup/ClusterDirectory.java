package dev.akkad.tools.setup;

import dev.akkad.base.Checks;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.store.directory.Ownership;
import dev.akkad.store.level.Directories;
import dev.akkad.tools.backup.encryption.Identities;
import dev.akkad.tools.file.PrivateFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operator's directory, which is the one description of a cluster. A command opens it, makes its change, and calls
 * {@link #commit}, which brings every folder up to date.
 */
public final class ClusterDirectory implements Closeable {
    /** All members share this name, because jetcd checks them against a single one. */
    private static final String SHARED_NAME = "akkad";

    private static final String ROOT = "root";
    private static final String LOCK = ".lock";
    private static final String RETIRED = ".retired/";

    /**
     * What a command has done.
     *
     * @param lines one for each change, kept edit and warning
     * @param foldersToInstall the members' folders that have changed
     * @param mayNeedRestart whether members may still run on the settings of release 0.2.0, which name no list
     */
    public record Outcome(
            List<String> lines,
            List<String> foldersToInstall,
            List<String> backupHosts,
            boolean mayNeedRestart,
            boolean hasWitness) {}

    private final Draft draft;
    private final List<String> lines = new ArrayList<>();
    private final Authorities authorities;
    private final Certificates certificates;
    private final Folders folders;
    private final Layout before;
    private final Map<String, Set<Integer>> portsByMachine = new HashMap<>();
    private Layout layout;
    private @Nullable FileChannel lock;

    private ClusterDirectory(Draft draft, Layout layout, Optional<Duration> lifetime) throws IOException {
        this.draft = draft;
        this.authorities = new Authorities(draft);
        this.certificates = new Certificates(draft, authorities, lifetime, lines::add);
        this.folders = new Folders(draft, authorities, lines::add);
        this.before = layout;
        this.layout = layout;
        layout.members().forEach(host -> portsOf(host).addAll(List.of(host.clientPort(), host.peerPort())));
    }

    /** @param backupHosts empty = the usual ones */
    public record Plan(
            List<Host> hosts,
            boolean isForKubernetes,
            @Nullable BackupPlan backup,
            List<String> backupHosts,
            @Nullable WitnessPlan witness) {
        public Plan {
            Checks.require(
                    witness == null || hosts.size() == 2, "--witness needs exactly two members; three need no witness");
        }

        private Layout layout() {
            Layout layout = new Layout(List.of(), Map.of(), List.of());
            for (Host host : hosts) {
                layout = layout.with(host);
            }
            if (backup == null) {
                return layout;
            }
            // The backup has the only second copy of what a pair's survivor writes, whichever member that is.
            List<String> names = hosts.stream().map(Host::name).toList();
            List<String> usual =
                    witness == null ? names.stream().limit(backup.usualHosts()).toList() : names;
            return layout.withBackupOn(backupHosts.isEmpty() ? usual : backupHosts, names);
        }
    }

    public static Outcome create(Path root, Plan plan, Optional<Duration> lifetime) throws IOException {
        Layout layout = plan.layout();
        Draft draft = new Draft(root);
        BackupPlan backup = plan.backup();
        WitnessPlan witness = plan.witness();
        requireEmpty(root);
        if (backup != null) {
            Identities.Generated key = Identities.generate();
            draft.write("backup.key", key.file());
            backup.writeTo(draft, key.recipient());
        }
        if (witness != null) {
            witness.writeTo(draft);
        }
        String shared = MemberFile.shared(plan.isForKubernetes()) + MemberFile.LIMITS_SETTING;
        draft.write(MemberFile.LIMITS, MemberFile.NO_LIMITS);
        draft.write(MemberFile.SHARED, witness == null ? shared : shared + WitnessPlan.SETTING);
        ClusterDirectory cluster = new ClusterDirectory(draft, layout, lifetime);
        cluster.found(plan.isForKubernetes());
        Directories.createPrivate(root);
        PrivateFile.create(root.resolve(LOCK)).close(); // fails if another process was first
        try {
            return cluster.commit();
        } catch (IOException e) {
            Files.delete(root.resolve(LOCK));
            throw e;
        }
    }

    private void found(boolean isForKubernetes) throws IOException {
        String token = Authorities.newName();
        authorities.create(token);
        for (Host host : layout.members()) {
            writeMember(host, token, "new");
        }
        for (String folder : layout.backupFolders()) {
            certificates.issue(folder, Credential.BACKUP, ROOT, List.of());
        }
        writeClient(Folders.ADMIN, ROOT);
        if (isForKubernetes) {
            writeClient(Folders.CLIENTS + "kube-apiserver/", ROOT); // only root may compact
        }
    }

    private static void requireEmpty(Path place) throws IOException {
        if (Files.exists(place)
                && !(Files.isDirectory(place) && Directories.list(place).isEmpty())) {
            throw new IOException(place + " exists already, and nothing is overwritten");
        }
    }

    /** Whether {@code akkadutl init} has written this directory. */
    public static boolean isAt(Path root) {
        return Files.isDirectory(root.resolve(Authorities.FOLDER));
    }

    /** @param lifetime of new certificates; empty = each keeps its own, and a first one gets a year */
    public static ClusterDirectory open(Path root, Optional<Duration> lifetime) throws IOException {
        requireAt(root);
        FileChannel lock = lock(root.resolve(LOCK));
        try {
            ClusterDirectory cluster = read(root, lifetime);
            cluster.checkSettings();
            new Adoption(cluster.draft, cluster.folders, cluster.layout, cluster.lines::add).run();
            cluster.lock = lock;
            return cluster;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static void requireAt(Path root) throws IOException {
        if (!isAt(root)) {
            throw new IOException(root + " is no directory that akkadutl init has written");
        }
    }

    /** Two commands at once would each lose the other's line of the ledger. */
    private static FileChannel lock(Path file) throws IOException {
        try {
            PrivateFile.create(file).close();
            Ownership.follow(file.resolveSibling("."), file);
        } catch (FileAlreadyExistsException usual) {
            // Only a directory of release 0.2.0 lacks it.
        }
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        try {
            var unused = channel.lock();
        } catch (IOException e) {
            // A file system without locks.
        }
        return channel;
    }

    private static ClusterDirectory read(Path root, Optional<Duration> lifetime) throws IOException {
        Draft draft = new Draft(root);
        ClusterDirectory cluster = new ClusterDirectory(draft, Layout.read(draft), lifetime);
        cluster.certificates.adopt(cluster.layout.memberFolders(), cluster.allFolders());
        return cluster;
    }

    /** Writes nothing, so the directory may be read-only. */
    public static List<CertificateRow> certificatesIn(Path root, Instant now) throws IOException {
        requireAt(root);
        ClusterDirectory cluster = read(root, Optional.empty());
        return cluster.certificates.rows(cluster.allFolders(), now);
    }

    private void checkSettings() throws IOException {
        if (draft.exists(MemberFile.SHARED)) {
            List<String> warnings = new ArrayList<>();
            MemberFile.read(draft.path(MemberFile.SHARED), warnings);
            warnings.forEach(warning -> lines.add("warning: " + warning));
        }
        for (Host host : layout.members()) {
            for (String folder : layout.foldersOf(List.of(host.name()))) {
                settingsIn(folder).urls("listen-page-url").stream()
                        .map(EtcdUrl::port)
                        .forEach(portsOf(host)::add);
            }
        }
    }

    private FlagValues settingsIn(String folder) throws IOException {
        return MemberFile.read(draft.path(folder + MemberFile.NAME), new ArrayList<>());
    }

    private Set<Integer> portsOf(Host host) {
        return portsByMachine.computeIfAbsent(host.machine(), absent -> new HashSet<>());
    }

    private List<String> allFolders() throws IOException {
        return Stream.concat(layout.memberFolders().stream(), Folders.ofClients(draft).stream())
                .toList();
    }

    public void addClient(String user) throws IOException {
        Host.requireName(user);
        String folder = Folders.CLIENTS + user + "/";
        requireEmpty(draft.path(folder));
        writeClient(folder, user);
    }

    private void writeClient(String folder, String user) throws IOException {
        certificates.issue(folder, Credential.CLIENT, user, List.of());
        folders.addClient(layout, folder);
    }

    public void addMember(Host host) throws IOException {
        FlagValues model = settingsIn(layout.memberFolders().get(0));
        layout = layout.with(host);
        for (int port : List.of(host.clientPort(), host.peerPort())) {
            Checks.require(
                    portsOf(host).add(port),
                    "port %d of %s is another member's, or its console's",
                    port,
                    host.address());
        }
        requireEmpty(draft.path(host.name()));
        // The others now wait for it before a founding, which it could not take part in as "existing".
        writeMember(host, model.text("initial-cluster-token"), model.text("initial-cluster-state"));
        List<String> trusted = trustedMembers();
        if (hasWitness()
                && layout.members().size() == 2
                && !layout.backupHosts().isEmpty()) {
            moveBackup(layout.withBackupOn(trusted, trusted));
            lines.add("both hosts of the pair run the backup, so " + host.name() + " holds a key of root too");
        }
    }

    private boolean hasWitness() throws IOException {
        return WitnessPlan.isNamedIn(folders.settings.read());
    }

    private void writeMember(Host host, String token, String state) throws IOException {
        String folder = host.name() + "/";
        certificates.issue(
                folder, Credential.SERVER, host.name(), List.of(host.address(), SHARED_NAME, "localhost", "127.0.0.1"));
        certificates.issue(folder, Credential.PEER, host.name(), List.of(host.address()));
        folders.addMember(layout, folder, MemberFile.own(host, token, state, host.pageUrl(portsOf(host))));
    }

    public void retireMember(String name) throws IOException {
        Layout rest = layout.without(name, trustedMembers());
        String folder = layout.folders().getOrDefault(name, name + "/");
        certificates.revoke(folder, certificates.in(List.of(folder)));
        for (String record : draft.filesIn(Folders.RECORDS + folder)) {
            draft.delete(Folders.RECORDS + folder + record);
        }
        moveBackup(rest);
    }

    public void moveBackup(List<String> hosts) throws IOException {
        Checks.require(
                draft.exists(BackupPlan.NAME), "there is no backup; describe one in %s", draft.path(BackupPlan.NAME));
        moveBackup(layout.withBackupOn(hosts, trustedMembers()));
    }

    private void moveBackup(Layout next) throws IOException {
        for (String folder : next.memberFolders()) {
            if (layout.backupFolders().contains(folder) && !next.backupFolders().contains(folder)) {
                certificates.revoke(folder + Credential.BACKUP.certificate, List.of());
                draft.delete(folder + Credential.BACKUP.certificate);
                draft.delete(folder + Credential.BACKUP.key);
            }
        }
        for (String folder : next.backupFolders()) {
            // A backup that was moved by hand shares its key with the folder that it came from.
            boolean hasLostKey = certificates.isRevoked(folder, Credential.BACKUP)
                    && !certificates.isRevoked(folder, Credential.PEER);
            if (hasLostKey || !layout.backupFolders().contains(folder)) {
                certificates.issue(folder, Credential.BACKUP, ROOT, List.of());
            }
        }
        layout = next;
    }

    /** Those that have a folder, and are not revoked. */
    private List<String> trustedMembers() throws IOException {
        List<String> trusted = new ArrayList<>();
        for (Host host : layout.members()) {
            String folder = layout.folders().get(host.name());
            if (folder != null && !certificates.isRevoked(folder, Credential.PEER)) {
                trusted.add(host.name());
            }
        }
        return trusted;
    }

    public void renew() throws IOException {
        for (Certificates.Held held : certificates.in(allFolders())) {
            certificates.renew(held);
        }
    }

    /** @param name relative to the directory */
    public void revoke(String name) throws IOException {
        String folder = name + "/";
        boolean isFolder = name.matches("(clients/)?[^/]+") && !folder.equals(Folders.CLIENTS);
        if (!isFolder || !certificates.revoke(folder, certificates.in(List.of(folder)))) {
            throw noFolder(name);
        }
    }

    /** Revokes the folder's certificates, and gives it others with new keys. */
    public void rekey(String name) throws IOException {
        if (!allFolders().contains(name + "/")) {
            throw noFolder(name);
        }
        revoke(name);
        for (Certificates.Held held : certificates.in(List.of(name + "/"))) {
            certificates.rekey(held);
        }
    }

    private IllegalArgumentException noFolder(String name) throws IOException {
        return new IllegalArgumentException(
                name + " is no folder with certificates of this directory (expected one of: "
                        + String.join(", ", allFolders()).replaceAll("/(,|$)", "$1") + ")");
    }

    /** Each step must have reached all hosts and clients before the next. The first two may be repeated. */
    public void replaceAuthorities(int step) throws IOException {
        int done = switch (authorities.stage()) {
            case NONE -> 0;
            case TRUSTED -> 1;
            case ISSUING -> 2;
        };
        boolean isUnfinished = step == 3 && done == 2 && !ofOldAuthorities().isEmpty();
        if (step < done || step > done + 1 || isUnfinished) {
            throw new IOException("step " + step + " is not due, but step " + (isUnfinished ? done : done + 1));
        }
        if (step == 2) {
            authorities.issueFromNext();
            for (Certificates.Held held : ofOldAuthorities()) {
                certificates.rekey(held);
            }
            certificates
                    .takenAway()
                    .forEach(file ->
                            lines.add("warning: " + draft.path(file) + " is not here, and step 3 shuts it out"));
        } else if (step == 3) {
            certificates.revokeAllOfOldAuthorities();
            authorities.dropOld();
        } else if (done == 0) {
            authorities.createNext();
        }
    }

    private List<Certificates.Held> ofOldAuthorities() throws IOException {
        List<Certificates.Held> old = new ArrayList<>();
        for (Certificates.Held held : certificates.in(allFolders())) {
            if (certificates.isOfOldAuthority(held)) {
                old.add(held);
            }
        }
        return old;
    }

    public Outcome commit() throws IOException {
        String first = before.memberFolders().get(0);
        boolean isAdopted = Migration.hasOriginals(draft, layout);
        folders.updateAll(before, layout, certificates.save(first));
        List<String> changed =
                layout.memberFolders().stream().filter(draft::hasChanged).toList();
        for (String folder : changed) {
            MemberFile.requireStillValid(draft, folder);
            long later = MemberFolder.stamp(draft, folder + Folders.STAMP) + 1; // even if the clock was set back
            draft.write(folder + Folders.STAMP, Math.max(later, System.currentTimeMillis()) + "\n");
        }
        List<String> trusted = trustedMembers();
        for (Host host : layout.members()) {
            if (!layout.folders().containsKey(host.name())) {
                lines.add("warning: the member " + host.name()
                        + " has no folder here, so it gets no changes; copy it back, or run retire-member");
            } else if (!trusted.contains(host.name())) {
                lines.add("warning: the member " + host.name() + " is revoked; run rekey or retire-member");
            }
        }
        draft.commit();
        for (String folder : before.memberFolders()) {
            if (!layout.memberFolders().contains(folder)) {
                setAside(folder);
            }
        }
        return new Outcome(
                List.copyOf(lines),
                layout.foldersOf(trusted).stream()
                        .filter(changed::contains)
                        .map(folder -> folder.replace("/", ""))
                        .toList(),
                layout.backupHosts(),
                isAdopted,
                hasWitness());
    }

    /** It is not deleted, because on one machine it holds the member's data. */
    private void setAside(String folder) throws IOException {
        Directories.createPrivate(draft.path(RETIRED));
        Path place = draft.path(RETIRED + folder.replace("/", "-") + System.currentTimeMillis());
        Directories.rename(draft.path(folder), place);
        lines.add("moved " + draft.path(folder) + " to " + place);
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
