package dev.akkad.tools.setup;

import dev.akkad.base.TextFiles;
import dev.akkad.tools.pki.KeyedCertificate;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import org.bouncycastle.cert.X509CertificateHolder;

/** Installs a certificate and its key, which are replaced together or not at all. @param wanted the folder's files */
record CredentialUpdate(Updater updater, Credential credential, Map<String, byte[]> wanted) {
    void run() throws IOException {
        Draft host = updater.draft();
        String file = updater.folder() + credential.certificate;
        byte[] certificate = wanted.get(credential.certificate);
        if (certificate == null && updater.written(credential.certificate) == null) {
            return; // neither wanted nor ours
        }
        if (certificate == null || !host.exists(file) || Arrays.equals(certificate, host.read(file))) {
            updater.updateFile(credential.key, wanted.get(credential.key));
            updater.updateFile(credential.certificate, certificate);
            return;
        }
        X509CertificateHolder next =
                KeyedCertificate.certificateIn(TextFiles.decode(certificate), credential.certificate);
        X509CertificateHolder present = Certificates.read(host, file);
        boolean hasSameKey = next.getSubjectPublicKeyInfo().equals(present.getSubjectPublicKeyInfo());
        Instant expiry = next.getNotAfter().toInstant();
        boolean isRenewal = hasSameKey && !expiry.isBefore(present.getNotAfter().toInstant());
        boolean isRevoked = Certificates.revokedIn(host, updater.folder() + Folders.REVOCATIONS)
                .contains(present.getSerialNumber());
        if (isRenewal || isRevoked || updater.isUnedited(credential.certificate) || isKeyReplaced()) {
            byte[] key = wanted.get(credential.key);
            if (key != null) {
                updater.overwrite(credential.key, key);
            }
            updater.overwrite(credential.certificate, certificate);
            updater.report().accept((hasSameKey ? "renewed " : "replaced the key of ") + host.path(file));
        } else if (hasSameKey && updater.written(credential.certificate) == null) {
            throw new IOException("the folder's " + credential.certificate + " expires before " + host.path(file)
                    + "; to use it anyway, delete the latter");
        } else {
            updater.report().accept("kept " + host.path(file) + " and its key, which were replaced on this host");
        }
    }

    /** The host has the key that was last installed, and the folder another. */
    private boolean isKeyReplaced() throws IOException {
        return updater.isUnedited(credential.key)
                && !Arrays.equals(wanted.get(credential.key), updater.draft().read(updater.folder() + credential.key));
    }
}
