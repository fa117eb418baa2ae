package dev.akkad.tools.setup;

import dev.akkad.base.Shell;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives each folder of the directory from its shared settings, its members and its authorities. */
final class Folders {
    static final String ADMIN = "admin/";
    static final String CLIENTS = "clients/";
    static final String RECORDS = ".written/";
    static final String CLIENTS_AUTHORITY = "ca.pem";
    static final String PEERS_AUTHORITY = "peer-ca.pem";
    static final String REVOCATIONS = "akkadutl.crl";

    /** In a member's folder: when it last changed, so that {@code install} can refuse an old copy. */
    static final String STAMP = ".updated";

    private static final Pattern ENDPOINTS = Pattern.compile("(?m)^export ETCDCTL_ENDPOINTS=['\"]?([^'\"\\s]*)['\"]?");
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

    private final Draft draft;
    private final Authorities authorities;
    private final Consumer<String> report;
    final SharedFile settings;
    final SharedFile backup;

    Folders(Draft draft, Authorities authorities, Consumer<String> report) {
        this.draft = draft;
        this.authorities = authorities;
        this.report = report;
        this.settings = new SharedFile(draft, MemberFile.SHARED, MemberFile.NAME);
        this.backup = new SharedFile(draft, BackupPlan.NAME, BackupPlan.NAME);
    }

    /** Root's and the applications', as they are on disk. */
    static List<String> ofClients(Draft draft) throws IOException {
        List<String> folders = new ArrayList<>(List.of(ADMIN));
        if (Files.isDirectory(draft.path(CLIENTS))) {
            Directories.list(draft.path(CLIENTS)).stream()
                    .sorted()
                    .forEach(folder -> folders.add(CLIENTS + folder.getFileName() + "/"));
        }
        folders.removeIf(folder -> !draft.exists(folder + Credential.CLIENT.certificate));
        return folders;
    }

    Updater updater(String folder) {
        return new Updater(draft, folder, RECORDS + folder, report);
    }

    void addMember(Layout layout, String folder, String ownSettings) throws IOException {
        draft.write(
                folder + MemberFile.NAME,
                settings.read().below(ownSettings + MemberFile.derived(layout)).text());
    }

    void addClient(Layout layout, String folder) throws IOException {
        String place = draft.path(folder).toAbsolutePath().toString();
        draft.write(folder + "env", ENV.formatted(Shell.quote(place), Shell.quote(layout.endpoints())));
        update(folder, ofClient(folder));
    }

    /** @param revocations the members' list */
    void updateAll(Layout before, Layout layout, byte[] revocations) throws IOException {
        if (WitnessPlan.isNamedIn(settings.read())) {
            checkWitness(layout);
        }
        for (String folder : layout.memberFolders()) {
            update(folder, ofMember(layout, folder));
            draft.write(folder + REVOCATIONS, revocations);
        }
        for (String folder : ofClients(draft)) {
            update(folder, ofClient(folder));
            updateEndpoints(folder + "env", before.endpoints(), layout.endpoints());
        }
        if (draft.exists(BackupPlan.NAME) && layout.backupHosts().isEmpty()) {
            report.accept("warning: no host runs the backup; name one with akkadutl update --backup-hosts");
        }
        SettingsText shared = backup.read();
        if (draft.exists(BackupPlan.NAME)
                && shared.get("encrypt-to") == null
                && shared.get("recipients-file") == null) {
            report.accept(
                    "warning: " + draft.path(BackupPlan.NAME) + " has no encrypt-to, so the backup is not encrypted");
        }
    }

    private void checkWitness(Layout layout) throws IOException {
        SettingsText witness = WitnessPlan.read(draft, "", settings.read());
        if (!witness.keys().isEmpty()) {
            WitnessPlan.requireUsable(witness, backup.read());
        }
        for (String named : SharedFile.filesNamedIn(witness)) {
            if (!draft.exists(named)) {
                report.accept("warning: the witness needs " + named + "; put it into " + draft.path(""));
            }
        }
        if (layout.members().size() != 2) {
            report.accept("warning: the witness gives failover only while exactly two members vote");
        } else if (layout.backupHosts().size() == 1) {
            report.accept("warning: only one host of the pair runs the backup;"
                    + " name both with akkadutl update --backup-hosts");
        }
    }

    private void update(String folder, Contents wanted) throws IOException {
        Updater updater = updater(folder);
        updater.updateFiles(wanted.files(), name -> name.equals(MemberFile.NAME) || name.equals(BackupPlan.NAME));
        for (Map.Entry<String, SettingsText> file : wanted.settings().entrySet()) {
            updater.updateSettings(file.getKey(), file.getValue(), MemberFile.OWN_KEYS::contains);
            for (String named : SharedFile.filesNamedIn(file.getValue())) {
                if (!draft.exists(folder + named)) {
                    report.accept("warning: " + draft.path(folder + file.getKey()) + " needs " + named
                            + "; put it into " + draft.path(""));
                }
            }
        }
    }

    /** Empty if the client's folder names none. */
    String endpointsIn(String folder) throws IOException {
        Matcher line = ENDPOINTS.matcher(draft.text(folder + "env"));
        return line.find() ? line.group(1) : "";
    }

    /** @param before what was written there */
    void updateEndpoints(String env, String before, String wanted) throws IOException {
        Matcher line = ENDPOINTS.matcher(draft.text(env));
        Updater.Decision decision =
                line.find() ? Updater.decide(before, line.group(1), wanted) : Updater.Decision.CURRENT;
        if (decision == Updater.Decision.UPDATE) {
            draft.write(
                    env,
                    line.replaceFirst(Matcher.quoteReplacement("export ETCDCTL_ENDPOINTS=" + Shell.quote(wanted))));
            report.accept("changed " + draft.path(env) + ": ETCDCTL_ENDPOINTS");
        } else if (decision == Updater.Decision.KEEP_EDIT) {
            report.accept("kept the edits in " + draft.path(env) + ": ETCDCTL_ENDPOINTS");
        }
    }

    Contents ofMember(Layout layout, String folder) throws IOException {
        Contents contents = new Contents();
        contents.add(CLIENTS_AUTHORITY, authorities.trusted(Credential.CLIENT));
        contents.add(PEERS_AUTHORITY, authorities.trusted(Credential.PEER));
        add(contents, MemberFile.NAME, settings.read().below(MemberFile.derived(layout)));
        addFilesNamedIn(contents, WitnessPlan.read(draft, "", settings.read()));
        if (draft.exists(BackupPlan.NAME)) {
            add(
                    contents,
                    BackupPlan.NAME,
                    layout.backupFolders().contains(folder)
                            ? BackupPlan.forRunner(backup.read(), layout)
                            : BackupPlan.forMember(backup.read()));
        }
        return contents;
    }

    Contents ofClient(String folder) throws IOException {
        Contents contents = new Contents();
        contents.add(CLIENTS_AUTHORITY, authorities.trusted(Credential.CLIENT));
        if (folder.equals(ADMIN) && draft.exists(BackupPlan.NAME)) {
            add(contents, BackupPlan.NAME, BackupPlan.forAdmin(backup.read()));
        }
        return contents;
    }

    private void add(Contents contents, String name, SettingsText text) throws IOException {
        contents.settings().put(name, text);
        addFilesNamedIn(contents, text);
    }

    private void addFilesNamedIn(Contents contents, SettingsText text) throws IOException {
        for (String file : SharedFile.filesNamedIn(text)) {
            byte[] bytes = draft.read(file);
            if (bytes != null) {
                contents.files().put(file, bytes);
            }
        }
    }
}
