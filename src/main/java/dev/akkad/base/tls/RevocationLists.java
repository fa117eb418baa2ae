package dev.akkad.base.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRL;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads certificate revocation lists. As in etcd, their signatures and dates are not checked. */
public final class RevocationLists {
    private RevocationLists() {}

    /** @param bytes the content of {@code file}: one list in DER, or several in PEM */
    public static Set<BigInteger> serials(Path file, byte[] bytes) throws TlsException {
        List<Pem.Block> blocks = Pem.blocks(bytes);
        Set<BigInteger> serials = new HashSet<>();
        if (blocks.isEmpty()) {
            addSerials(file, bytes, serials);
        }
        for (Pem.Block block : blocks) {
            addSerials(file, block.content(), serials);
        }
        return serials;
    }

    private static void addSerials(Path file, byte[] der, Set<BigInteger> serials) throws TlsException {
        try {
            CRL list = CertificateFactory.getInstance("X.509").generateCRL(new ByteArrayInputStream(der));
            @Nullable Set<? extends X509CRLEntry> entries = ((X509CRL) list).getRevokedCertificates();
            if (entries != null) {
                entries.forEach(entry -> serials.add(entry.getSerialNumber()));
            }
        } catch (GeneralSecurityException | RuntimeException e) {
            throw new TlsException("x509: malformed crl in " + file + ": " + e.getMessage(), e);
        }
    }
}
