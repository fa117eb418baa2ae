package dev.akkad.tools.setup;

import dev.akkad.store.DataDir;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Installs a member's folder for the packaged services, or brings an installation up to date with it. */
public final class Installation {
    static final String SETTINGS = "etc/akkad/";
    static final String STATE = "var/lib/akkad/";
    static final String DATA = STATE + "data";

    /** Not in {@link #SETTINGS}, where the services could change them. */
    static final String RECORDS = "etc/akkad.installed/";

    static final String WRITTEN = RECORDS + "akkad/";
    static final String STAMP = RECORDS + "updated";

    /** They matter only to a member without data. */
    private static final Set<String> KEYS_OF_A_FOUNDING =
            Set.of("initial-cluster", "initial-cluster-state", "backup-member");

    private static final String RELOADED_FILES = ".*(crl|ca)-file|client-limits";

    private final HostSystem system;
    private final Draft folder;
    private final Draft host;
    private final List<String> lines = new ArrayList<>();
    private final InstallChecks checks;
    private final Updater updater;
    private final Updater units;
    private final Services services;
    private final Consumer<String> report;

    public Installation(Path folder, HostSystem system, Consumer<String> report) {
        this.system = system;
        this.folder = new Draft(folder);
        this.host = new Draft(system.root());
        this.checks = new InstallChecks(this.folder, host);
        this.updater = new Updater(host, SETTINGS, WRITTEN, lines::add);
        this.units = new Updater(host, "", RECORDS + "units/", lines::add);
        this.services = new Services(system, host, report);
        this.report = report;
    }

    /** @param adoptsData whether the data on the host are this member's, whatever was installed before */
    public void run(boolean adoptsData, boolean mayStart) throws Failure, IOException, InterruptedException {
        String name =
                MemberFile.read(folder.path(MemberFile.NAME), new ArrayList<>()).text("name");
        Contents wanted = MemberFolder.read(folder, "");
        wanted.settings().replaceAll((file, text) -> file.equals(MemberFile.NAME) ? forHost(text) : text);
        system.requireUsable();
        InstallChecks.Owner owner = checks.owner();
        checks.requireOwnSettings(owner);
        boolean isKnown =
                owner == InstallChecks.Owner.THIS_MEMBER && (updater.hasRecords() || host.exists(Units.MEMBER_DROP_IN));
        checks.requireOwnData(name, adoptsData || isKnown);
        if (owner == InstallChecks.Owner.THIS_MEMBER) {
            checks.requireCurrentFolder();
        }
        boolean runsBackup = runsBackup(wanted.settings(), name);
        List<String> wantedServices = runsBackup ? List.of(Units.MEMBER, Units.BACKUP) : List.of(Units.MEMBER);
        if (!checks.isOccupied()) {
            services.forget(wantedServices); // nothing can run without settings, so nobody has stopped it on purpose
        } else if (!updater.hasRecords()) {
            new Migration.OfHost(folder, host, updater, units, services).run(wanted, name, runsBackup);
        }

        updateSettings(wanted);
        String target = runsBackup ? targetIn(SettingsText.read(host, SETTINGS + BackupPlan.NAME)) : "";
        checks.requireUsableTarget(target, runsBackup && !services.wasStarted(Units.BACKUP));
        if (target.startsWith("/") && checks.realDirectory(target).isEmpty()) {
            lines.add("The backup, and a new cluster, wait until the user akkad has the directory " + target + ".");
        }
        updateUnits(Units.files(target, checkedWitness()));
        warnOfOwnLists();
        host.write(STAMP, folder.read(Folders.STAMP));

        system.giveToService(host.path(SETTINGS));
        system.giveToService(host.path(STATE));
        services.writeRecordsFirst();
        host.commit();
        lines.forEach(report);
        services.update(wantedServices, mayStart);
    }

    static SettingsText forHost(SettingsText settings) {
        return new SettingsText(settings.text()
                .replaceFirst("(?m)^data-dir: *['\"]?data\\b['\"]?", "data-dir: /" + DATA)
                .replaceFirst("(?m)^audit-log: *['\"]?audit.log\\b['\"]?", "audit-log: /var/log/akkad/audit.log"));
    }

    static boolean runsBackup(Map<String, SettingsText> settings, String name) {
        SettingsText backup = settings.get(BackupPlan.NAME);
        SettingsText member = settings.get(MemberFile.NAME);
        return backup != null
                && member != null
                && (backup.get("cert") != null
                        || member.orEmpty("backup-member").equals(name));
    }

    static String targetIn(SettingsText backup) throws IOException {
        String target = backup.orEmpty("target");
        if (target.isEmpty()) {
            throw new IOException("backup.yml names no directory or bucket as its target");
        }
        return target.contains(":/") || target.startsWith("/")
                ? target
                : Path.of("/" + SETTINGS, target).normalize().toString();
    }

    private void updateSettings(Contents wanted) throws IOException, InterruptedException {
        updater.disregardEdit(Folders.REVOCATIONS); // the folder's list has all that the host's has
        Set<String> files = updater.updateFiles(
                wanted.files(),
                file -> Credential.isFile(file) || file.equals(MemberFile.NAME) || file.equals(BackupPlan.NAME));
        for (Credential credential : Credential.values()) {
            new CredentialUpdate(updater, credential, wanted.files()).run();
        }
        for (Map.Entry<String, SettingsText> file : wanted.settings().entrySet()) {
            Set<String> keys = new HashSet<>(updater.updateSettings(file.getKey(), file.getValue(), key -> false));
            SettingsText installed = SettingsText.read(host, SETTINGS + file.getKey());
            if (DataDir.isFounded(host.path(DATA))) {
                keys.removeAll(KEYS_OF_A_FOUNDING);
            }
            boolean hasNewFiles = installed.keys().stream()
                    .filter(key -> !key.matches(RELOADED_FILES))
                    .flatMap(key -> SharedFile.filesNamedBy(installed, key).stream())
                    .anyMatch(files::contains);
            Set<String> ofWitness = SharedFile.filesNamedIn(WitnessPlan.read(host, SETTINGS, installed));
            if (!keys.isEmpty() || hasNewFiles || !Collections.disjoint(ofWitness, files)) {
                services.noteChangedSettings(file.getKey().equals(MemberFile.NAME) ? Units.MEMBER : Units.BACKUP);
            }
        }
    }

    /** Its target, as the member on this host will find it; empty if there is none. */
    private String checkedWitness() throws IOException, InterruptedException {
        String named = SettingsText.read(host, SETTINGS + MemberFile.NAME).orEmpty(WitnessPlan.KEY);
        if (named.isEmpty()) {
            return "";
        }
        String witness = checks.requireUsableWitness(
                Path.of("/" + SETTINGS).resolve(named).normalize().toString().substring(1));
        Optional<String> real = witness.startsWith("/") ? checks.realDirectory(witness) : Optional.of(witness);
        if (real.isEmpty()) {
            lines.add("The pair has no failover until the user akkad has the shared directory " + witness + ".");
        }
        return real.orElse(witness);
    }

    private void updateUnits(Map<String, byte[]> wanted) throws IOException {
        for (String file : Units.ALL) {
            // Any other file of that name belongs to a backup that was set up by hand.
            boolean isOurs = wanted.containsKey(file) || units.written(file) != null;
            if (file.startsWith(Units.FOLDER)) {
                host.makeReadableByAll(file);
            }
            if (isOurs && units.updateFile(file, wanted.get(file))) {
                services.noteChangedUnits();
            }
        }
    }

    private void warnOfOwnLists() throws IOException {
        for (String list : Certificates.ownLists(SettingsText.read(host, SETTINGS + MemberFile.NAME))) {
            if (list.startsWith("/") || !Arrays.equals(folder.read(list), host.read(SETTINGS + list))) {
                lines.add("warning: the directory does not have this host's revocation list " + list
                        + ". Run akkadutl revoke for what it names, or akkadutl renew signs those keys again.");
            }
        }
    }
}
