package dev.akkad.base.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A certificate with an empty subject whose alternative names are not marked critical. Go accepts it, but the JDK
 * refuses to parse it. So all fields come from a copy with the critical flag set, while the signature is verified over
 * the original bytes.
 */
@SuppressWarnings({"deprecation", "JavaUtilDate"}) // required by X509Certificate's abstract methods
final class SubjectlessCertificate extends X509Certificate {
    private static final byte[] ALTERNATIVE_NAMES = Der.oid("2.5.29.17");
    private static final byte[] CRITICAL = {1, 1, (byte) 0xff};

    private final X509Certificate marked;
    private final byte[] signed;
    private final byte[] encoded;

    private SubjectlessCertificate(X509Certificate marked, byte[] signed, byte[] encoded) {
        this.marked = marked;
        this.signed = signed;
        this.encoded = encoded;
    }

    /** Empty if the certificate has any other defect. */
    static Optional<X509Certificate> read(byte[] der, CertificateFactory jdk) {
        try {
            List<byte[]> parts = Der.inside(der);
            byte[] fields = Der.sequence(Der.inside(parts.get(0)).stream()
                    .map(SubjectlessCertificate::marked)
                    .toArray(byte[][]::new));
            var marked =
                    jdk.generateCertificate(new ByteArrayInputStream(Der.sequence(fields, parts.get(1), parts.get(2))));
            return Optional.of(new SubjectlessCertificate((X509Certificate) marked, parts.get(0), der));
        } catch (CertificateException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static byte[] marked(byte[] field) {
        if (field[0] != (byte) (Der.FIELD + 3)) {
            return field;
        }
        List<byte[]> extensions = Der.inside(Der.content(field));
        extensions.replaceAll(extension -> {
            List<byte[]> parts = Der.inside(extension);
            return Arrays.equals(parts.get(0), ALTERNATIVE_NAMES)
                    ? Der.sequence(ALTERNATIVE_NAMES, CRITICAL, parts.get(parts.size() - 1))
                    : extension;
        });
        return Der.tagged(Der.FIELD + 3, Der.sequence(extensions.toArray(byte[][]::new)));
    }

    /** A view for the JDK's path validation, which parses each certificate's encoding again. */
    X509Certificate readable() throws CertificateEncodingException {
        return new SubjectlessCertificate(marked, signed, marked.getEncoded());
    }

    @Override
    public void verify(PublicKey key) throws NoSuchAlgorithmException, InvalidKeyException, SignatureException {
        Signature signature = Signature.getInstance(getSigAlgName());
        signature.initVerify(key);
        if (getSigAlgName().equals("RSASSA-PSS")) {
            try {
                AlgorithmParameters parameters = AlgorithmParameters.getInstance(getSigAlgName());
                parameters.init(getSigAlgParams());
                signature.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
            } catch (IOException | GeneralSecurityException e) {
                throw new SignatureException(e);
            }
        }
        signature.update(signed);
        if (!signature.verify(getSignature())) {
            throw new SignatureException("the signature does not match");
        }
    }

    @Override
    public void verify(PublicKey key, @Nullable String provider)
            throws NoSuchAlgorithmException, InvalidKeyException, SignatureException {
        verify(key);
    }

    @Override
    public byte[] getEncoded() {
        return encoded.clone();
    }

    @Override
    public byte[] getTBSCertificate() {
        return signed.clone();
    }

    @Override
    public void checkValidity() throws CertificateExpiredException, CertificateNotYetValidException {
        marked.checkValidity();
    }

    @Override
    public void checkValidity(Date date) throws CertificateExpiredException, CertificateNotYetValidException {
        marked.checkValidity(date);
    }

    @Override
    public byte[] getExtensionValue(String oid) {
        return marked.getExtensionValue(oid);
    }

    @Override
    public int getVersion() {
        return marked.getVersion();
    }

    @Override
    public BigInteger getSerialNumber() {
        return marked.getSerialNumber();
    }

    @Override
    public Principal getIssuerDN() {
        return marked.getIssuerDN();
    }

    @Override
    public Principal getSubjectDN() {
        return marked.getSubjectDN();
    }

    @Override
    public Date getNotBefore() {
        return marked.getNotBefore();
    }

    @Override
    public Date getNotAfter() {
        return marked.getNotAfter();
    }

    @Override
    public byte[] getSignature() {
        return marked.getSignature();
    }

    @Override
    public String getSigAlgName() {
        return marked.getSigAlgName();
    }

    @Override
    public String getSigAlgOID() {
        return marked.getSigAlgOID();
    }

    @Override
    public byte[] getSigAlgParams() {
        return marked.getSigAlgParams();
    }

    @Override
    public boolean[] getIssuerUniqueID() {
        return marked.getIssuerUniqueID();
    }

    @Override
    public boolean[] getSubjectUniqueID() {
        return marked.getSubjectUniqueID();
    }

    @Override
    public boolean[] getKeyUsage() {
        return marked.getKeyUsage();
    }

    @Override
    public int getBasicConstraints() {
        return marked.getBasicConstraints();
    }

    @Override
    public PublicKey getPublicKey() {
        return marked.getPublicKey();
    }

    @Override
    public boolean hasUnsupportedCriticalExtension() {
        return marked.hasUnsupportedCriticalExtension();
    }

    @Override
    public Set<String> getCriticalExtensionOIDs() {
        return marked.getCriticalExtensionOIDs();
    }

    @Override
    public Set<String> getNonCriticalExtensionOIDs() {
        return marked.getNonCriticalExtensionOIDs();
    }

    @Override
    public String toString() {
        return marked.toString();
    }
}
