package dev.akkad.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.backup.age.Identities;
import dev.akkad.backup.storage.BackupFile;
import dev.akkad.base.Shell;
import dev.akkad.cli.parser.Failure;
import dev.akkad.pki.Authority;
import dev.akkad.pki.KeyedCertificate;
import dev.akkad.server.flags.ConfigFile;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The operator's directory of one cluster. The members' files in it are its only record of them. */
public final class ClusterDirectory {
    /** The files that a renewal replaces. */
    static final List<String> CERTIFICATES = List.of("server.pem", "peer.pem", "backup-client.pem", "cert.pem");

    /** All members share this name, because jetcd checks them against a single one. */
    private static final String SHARED_NAME = "akkad";

    private static final String ROOT = "root";
    private static final String ENV = """
            # Read this with: . ./env
            # bash and zsh say where it is, so there the folder may be moved.
            case ${BASH_SOURCE:-$0} in
              env | */env) akkad_folder=$(CDPATH='' cd -- "$(dirname -- "${BASH_SOURCE:-$0}")" && pwd) ;;
              *) akkad_folder=%s ;;
            esac
            export ETCDCTL_ENDPOINTS=%s
            export ETCDCTL_CACERT="$akkad_folder/ca.pem"
            export ETCDCTL_CERT="$akkad_folder/cert.pem"
            export ETCDCTL_KEY="$akkad_folder/key.pem"
            unset akkad_folder
            """;

    private final Path root;
    private final Authority clients;
    private final Authority peers;
    private final Duration lifetime;
    private final List<Host> members = new ArrayList<>();
    private final Map<String, Set<Integer>> portsByMachine = new HashMap<>();

    private ClusterDirectory(Path root, Authority clients, Authority peers, Duration lifetime) {
        this.root = root;
        this.clients = clients;
        this.peers = peers;
        this.lifetime = lifetime;
    }

    /** The first host runs the backup. */
    public static void create(
            Path root, List<Host> hosts, boolean isForKubernetes, @Nullable BackupPlan backup, Duration lifetime)
            throws IOException {
        Host.requireDistinct(hosts);
        String token = "akkad-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong());
        ClusterDirectory cluster = new ClusterDirectory(
                root, Authority.create(token + " clients"), Authority.create(token + " peers"), lifetime);
        hosts.forEach(cluster::note);
        cluster.found(
                        new MemberFile(
                                hosts,
                                token,
                                isForKubernetes,
                                /* waitsForLeader= */ true,
                                backup == null ? "" : hosts.get(0).name()),
                        backup)
                .create(root);
    }

    private Folder found(MemberFile settings, @Nullable BackupPlan backup) throws IOException {
        Folder all = new Folder()
                .with("authority/clients.pem", "authority/clients.key", clients.own())
                .with("authority/peers.pem", "authority/peers.key", peers.own());
        Folder admin = client(ROOT, "admin");
        for (Host host : members) {
            Folder member = member(host, settings, true);
            if (backup != null && host.name().equals(settings.backupMember())) {
                Identities.Generated key = Identities.generate();
                all.with("backup.key", key.file());
                backup.addReader(admin);
                backup.addRunner(member, key.recipient(), endpoints(), issueTo(ROOT));
            } else if (backup != null) {
                backup.addLocation(member);
            }
            all.with(host.name(), member);
        }
        if (settings.isForKubernetes()) {
            all.with("clients/kube-apiserver", client(ROOT, "clients/kube-apiserver")); // only root may compact
        }
        return all.with("admin", admin);
    }

    public static ClusterDirectory open(Path root, Duration lifetime) throws IOException {
        Path keys = root.resolve("authority");
        if (!Files.isDirectory(keys)) {
            throw new IOException(root + " is no directory that akkadutl init has written");
        }
        ClusterDirectory cluster = new ClusterDirectory(
                root,
                Authority.read(keys.resolve("clients.pem"), keys.resolve("clients.key")),
                Authority.read(keys.resolve("peers.pem"), keys.resolve("peers.key")),
                lifetime);
        for (Path folder : cluster.memberFolders()) {
            FlagValues values = settingsIn(folder);
            EtcdUrl client = values.urls("advertise-client-urls").get(0);
            EtcdUrl peer = values.urls("initial-advertise-peer-urls").get(0);
            Host host =
                    new Host(values.text("name"), peer.host().replaceAll("[\\[\\]]", ""), client.port(), peer.port());
            cluster.note(host);
            values.urls("listen-page-url").forEach(page -> cluster.portsOf(host).add(page.port()));
        }
        return cluster;
    }

    static FlagValues settingsIn(Path folder) throws IOException {
        try {
            return ConfigFile.read(folder.resolve(MemberFile.NAME), new ArrayList<>());
        } catch (StartupException e) {
            throw new IOException(e.text(), e);
        }
    }

    private List<Path> memberFolders() throws IOException {
        List<Path> folders = Directories.list(root, folder -> Files.exists(folder.resolve(MemberFile.NAME))).stream()
                .sorted()
                .toList();
        if (folders.isEmpty()) {
            throw new IOException(root + " has no member's folder; copy them to their hosts, and keep them here too");
        }
        return folders;
    }

    private void note(Host host) {
        members.add(host);
        portsOf(host).addAll(List.of(host.clientPort(), host.peerPort()));
    }

    private Set<Integer> portsOf(Host host) {
        return portsByMachine.computeIfAbsent(host.machine(), absent -> new HashSet<>());
    }

    /** Returns its folder. */
    public Path addClient(String user) throws IOException {
        Host.requireName(user);
        Path folder = root.resolve("clients").resolve(user);
        client(user, "clients/" + user).create(folder);
        return folder;
    }

    /** Returns its folder. */
    public Path addMember(Host host) throws Failure, IOException {
        note(host);
        Host.requireDistinct(members);
        FlagValues model = settingsIn(memberFolders().get(0));
        Folder member = member(
                host,
                new MemberFile(
                        members,
                        model.text("initial-cluster-token"),
                        !model.isSet("auto-compaction-retention"),
                        model.bool("wait-for-leader"),
                        model.text("backup-member")),
                false);
        Path backup = model.path("backup-file");
        if (backup != null) {
            BackupFile file = BackupFile.read(backup);
            new BackupPlan(file.target(), file.flags()).addLocation(member);
        }
        member.create(root.resolve(host.name()));
        return root.resolve(host.name());
    }

    /** Returns the files that it has replaced. */
    public Set<Path> renew() throws IOException {
        Map<Path, String> renewed = new LinkedHashMap<>();
        List<Path> folders = new ArrayList<>(memberFolders());
        folders.add(root.resolve("admin"));
        if (Files.isDirectory(root.resolve("clients"))) {
            folders.addAll(Directories.list(root.resolve("clients")));
        }
        for (Path folder : folders) {
            for (String name : CERTIFICATES) {
                Path file = folder.resolve(name);
                if (Files.exists(file)) {
                    renewed.put(file, (name.equals("peer.pem") ? peers : clients).renew(file, lifetime));
                }
            }
        }
        for (Map.Entry<Path, String> file : renewed.entrySet()) {
            Folder.replace(file.getKey(), file.getValue().getBytes(UTF_8));
        }
        return renewed.keySet();
    }

    /** Its certificate for clients cannot be a client's, so a member is nobody's user. */
    private Folder member(Host host, MemberFile settings, boolean isFounder) throws IOException {
        return new Folder()
                .with(MemberFile.NAME, settings.text(host, isFounder, host.pageUrl(portsOf(host))))
                .with("ca.pem", clients.own().certificatePem())
                .with("peer-ca.pem", peers.own().certificatePem())
                .with(
                        "server.pem",
                        "server.key",
                        clients.issue(
                                host.name(),
                                Authority.Use.SERVER,
                                List.of(host.address(), SHARED_NAME, "localhost", "127.0.0.1"),
                                lifetime))
                .with(
                        "peer.pem",
                        "peer.key",
                        peers.issue(host.name(), Authority.Use.BOTH, List.of(host.address()), lifetime));
    }

    private Folder client(String user, String place) throws IOException {
        return new Folder()
                .with("ca.pem", clients.own().certificatePem())
                .with("cert.pem", "key.pem", issueTo(user))
                .with(
                        "env",
                        ENV.formatted(
                                Shell.quote(root.toAbsolutePath().resolve(place).toString()),
                                Shell.quote(endpoints())));
    }

    private KeyedCertificate issueTo(String user) throws IOException {
        return clients.issue(user, Authority.Use.CLIENT, List.of(), lifetime);
    }

    private String endpoints() {
        return members.stream().map(host -> host.url(host.clientPort())).collect(Collectors.joining(","));
    }
}
