package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.store.DataDir;
import dev.akkad.store.directory.DataDirLayout;
import dev.akkad.store.directory.IdentityFile;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Why a folder must not be installed on a host. Each requirement throws its reason. */
record InstallChecks(Draft folder, Draft host) {
    private static final int SHARE_SECONDS_MAX = 5;

    /** Whose the settings in {@code /etc/akkad} are, or were before a clean-up. */
    enum Owner {
        NOBODY,
        THIS_MEMBER,
        ANOTHER
    }

    Owner owner() throws IOException {
        byte[] key = host.read(Installation.SETTINGS + Credential.PEER.key);
        if (key != null && Arrays.equals(key, folder.read(Credential.PEER.key))) {
            return Owner.THIS_MEMBER;
        }
        for (String place : new String[] {Installation.SETTINGS, Installation.WRITTEN}) {
            if (host.exists(place + MemberFile.NAME)) {
                String installed = identityOf(SettingsText.read(host, place + MemberFile.NAME));
                return installed.equals(identityOf(SettingsText.read(folder, MemberFile.NAME)))
                        ? Owner.THIS_MEMBER
                        : Owner.ANOTHER;
            }
        }
        return key == null ? Owner.NOBODY : Owner.ANOTHER;
    }

    private static String identityOf(SettingsText settings) {
        return settings.orEmpty("name") + " of " + settings.orEmpty("initial-cluster-token");
    }

    /** Whether a member's settings or keys are there. */
    boolean isOccupied() {
        return host.exists(Installation.SETTINGS + MemberFile.NAME)
                || host.exists(Installation.SETTINGS + Credential.PEER.key);
    }

    void requireOwnSettings(Owner owner) throws IOException {
        if (owner == Owner.ANOTHER && isOccupied()) {
            boolean hasKeys = host.exists(Installation.SETTINGS + Credential.PEER.key);
            throw new IOException(host.path(Installation.SETTINGS)
                    + (hasKeys ? " belongs to another member or cluster" : " has settings of its own")
                    + ", and nothing is overwritten");
        }
    }

    /** @param areKnown whether an earlier installation or the operator says that the data are this member's */
    void requireOwnData(String name, boolean areKnown) throws IOException {
        Path data = host.path(Installation.DATA);
        if (DataDir.isFounded(folder.path("data"))) {
            throw new IOException(
                    folder.path("") + " has been run, and the service would not use its data; move that to " + data);
        }
        if (!DataDir.isFounded(data)) {
            return;
        }
        IdentityFile present = IdentityFile.read(new DataDirLayout(data));
        if (present != null && !present.identity().name().equals(name)) {
            throw new IOException(data + " holds the data of another member, "
                    + present.identity().name());
        }
        if (!areKnown) {
            throw new IOException(data + " holds data, with their own members and users. If they are this"
                    + " member's, stop the service and add --with-data");
        }
    }

    /** An old copy would bring back old keys, authorities and lists. */
    void requireCurrentFolder() throws IOException {
        Set<BigInteger> listed = Certificates.revokedIn(folder, Folders.REVOCATIONS);
        String installed = Installation.SETTINGS + Folders.REVOCATIONS;
        Optional<BigInteger> undone = Certificates.revokedIn(host, installed).stream()
                .filter(serial -> !listed.contains(serial))
                .findFirst();
        if (undone.isPresent()) {
            throw new IOException(folder.path("") + " would undo the revocation of serial number "
                    + undone.get().toString(16) + "; copy it anew. If the directory lacks it too, copy "
                    + host.path(installed) + " into the folder there, and run akkadutl update");
        }
        if (MemberFolder.stamp(folder, Folders.STAMP) < MemberFolder.stamp(host, Installation.STAMP)) {
            throw new IOException(
                    folder.path("") + " is older than what is installed; copy it anew. To install it anyway, delete "
                            + host.path(Installation.STAMP));
        }
    }

    /** Returns the target that this file of the host names. */
    String requireUsableWitness(String file) throws IOException {
        if (!host.exists(file)) {
            throw new IOException("the member's witness-file " + host.path(file) + " is missing");
        }
        SettingsText witness = SettingsText.read(host, file);
        WitnessPlan.requireUsable(witness, SettingsText.read(host, Installation.SETTINGS + BackupPlan.NAME));
        requireVisible(witness.orEmpty("target"), WitnessPlan.NAME);
        return witness.orEmpty("target");
    }

    /**
     * Where this path of the host leads. Empty if it is no directory, or if its share fails or hangs. Another process
     * looks, because a thread that waits for a share can keep this one from exiting.
     */
    Optional<String> realDirectory(String path) throws IOException, InterruptedException {
        Path root = host.path("").toRealPath();
        Process search = new ProcessBuilder("realpath", root + path + "/.")
                .redirectError(Redirect.DISCARD)
                .start();
        try {
            if (!search.waitFor(SHARE_SECONDS_MAX, TimeUnit.SECONDS) || search.exitValue() != 0) {
                return Optional.empty();
            }
            String real = new String(search.getInputStream().readAllBytes(), UTF_8).stripTrailing();
            return Optional.of("/" + root.relativize(Path.of(real)));
        } finally {
            search.destroyForcibly();
        }
    }

    private static void requireVisible(String target, String file) throws IOException {
        if (target.matches("/(home|root|tmp|var/tmp|run/user|var/lib/akkad)(/.*)?")) {
            throw new IOException("systemd hides " + target + " from the services; choose another target in " + file);
        }
    }

    void requireUsableTarget(String target, boolean addsBackup) throws IOException {
        requireVisible(target, BackupPlan.NAME);
        if (target.chars().anyMatch(Character::isISOControl)) {
            throw new IOException("the target in backup.yml has a control character");
        }
        if (addsBackup
                && host.exists(Units.BACKUP_VARIABLES)
                && !host.text(Units.BACKUP_VARIABLES).contains(Units.BACKUP_TARGET)) {
            throw new IOException(
                    host.path(Units.BACKUP_VARIABLES) + " names another backup, and nothing is overwritten");
        }
    }
}
