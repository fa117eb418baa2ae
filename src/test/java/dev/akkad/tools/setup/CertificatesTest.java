package dev.akkad.tools.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Slow;
import dev.akkad.tools.pki.Authority;
import dev.akkad.tools.pki.KeyedCertificate;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.CertificateList;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.X509CRLHolder;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
final class CertificatesTest {
    private static final String APP = "clients/app/cert.pem";

    @TempDir
    private Path directory;

    private Prod prod;

    @BeforeEach
    void init() throws InterruptedException {
        prod = new Prod(directory.resolve("new"));
        prod.run("init n1=a n2=b --backup /mnt/backup --valid-for 43800h");
        prod.run("issue app --valid-for 24h");
    }

    private Duration lifetime(String file) throws IOException {
        return Authority.lifetimeOf(prod.certificate(file));
    }

    private Authority authority() throws IOException {
        return new Authorities(new Draft(prod.root())).signerOf(Credential.CLIENT);
    }

    @Test
    void aRevocationCoversOneFolderWithItsPastAndOutlastsARenewal() throws Exception {
        BigInteger first = prod.serial("admin/cert.pem");
        prod.run("renew");
        BigInteger second = prod.serial("admin/cert.pem");

        assertThat(prod.run("revoke " + prod.path("admin") + "/"))
                .contains("without a restart")
                .doesNotContain("0.2.0");
        assertThat(prod.run("renew")).contains("admin/cert.pem, which is revoked");
        prod.run("add-member n3=c");

        assertThat(prod.serial("admin/cert.pem")).isEqualTo(second);
        assertThat(prod.revokedAt("n3")).containsExactlyInAnyOrder(first, second);

        Files.delete(prod.path(Ledger.FILE));
        prod.run("renew");
        assertThat(prod.revokedAt("n1")).containsExactlyInAnyOrder(first, second);
        assertThat(prod.serial("admin/cert.pem")).isEqualTo(second);
    }

    @Test
    void anOperatorsOwnListStaysAndItsKeysAreNotSignedAgain() throws Exception {
        BigInteger first = prod.serial(APP);
        prod.run("renew");
        BigInteger second = prod.serial(APP);
        BigInteger overwritten = BigInteger.TWO.pow(120);
        Files.write(
                prod.path("n2/own.crl"),
                authority().revocationList(Map.of(first, Instant.now(), overwritten, Instant.now())));
        prod.append("n2/akkad.yml", "client-crl-file: own.crl");

        prod.run("renew");

        assertThat(prod.serial(APP)).isEqualTo(second);
        assertThat(prod.revokedAt("n1")).containsExactlyInAnyOrder(first, second, overwritten);
        assertThat(prod.get("n2/akkad.yml", "client-crl-file")).isEqualTo("own.crl");
    }

    @Test
    void newKeysKeepTheNamesAndTheLifetime() throws Exception {
        var old = prod.certificate("n2/server.pem");

        prod.run("rekey n2");

        var next = prod.certificate("n2/server.pem");
        assertThat(next.getSubjectPublicKeyInfo()).isNotEqualTo(old.getSubjectPublicKeyInfo());
        assertThat(next.getExtensions().equivalent(old.getExtensions())).isTrue();
        assertThat(lifetime("n2/server.pem")).isEqualTo(Duration.ofDays(1_825));
        assertThat(prod.revokedAt("n1")).contains(old.getSerialNumber()).hasSize(2);
    }

    @Test
    void aRenewalKeepsEachLifetimeUpToTheAuthoritysEnd() throws Exception {
        prod.run("renew");
        assertThat(lifetime("n1/peer.pem")).isEqualTo(Duration.ofDays(1_825));
        assertThat(lifetime(APP)).isEqualTo(Duration.ofHours(24));

        prod.run("renew --valid-for 87599h59m30s");
        assertThat(prod.run("renew")).contains("ends with its authority");
        assertThat(prod.certificate(APP).getNotAfter().toInstant())
                .isBetween(authority().expiry().minusSeconds(120), authority().expiry());
    }

    @Test
    void theListFailsWhenACertificateIsDueWhichARenewalMends() throws Exception {
        prod.run("issue brief --valid-for 1s");
        Eventually.holds("it has expired", () -> {
            try {
                return ClusterDirectory.certificatesIn(prod.root(), Instant.now()).stream()
                        .anyMatch(row -> row.state() == CertificateRow.State.EXPIRED);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        assertThat(prod.attempt("certificates").code()).isOne();

        prod.run("renew --valid-for 100h");
        prod.run("revoke clients/app");

        assertThat(prod.run("certificates")).containsPattern("revoked .* clients/app/cert.pem");
        assertThat(ClusterDirectory.certificatesIn(prod.root(), Instant.now().plus(Duration.ofHours(90))))
                .filteredOn(CertificateRow::needsRenewal)
                .extracting(CertificateRow::file)
                .contains("clients/brief/cert.pem", "n1/peer.pem")
                .doesNotContain(APP, "authority/peers.pem");
    }

    @Test
    void theAuthoritiesAreReplacedInThreeStepsWhoseNeighboursTrustEachOther() throws Exception {
        prod.run("revoke clients/app");
        String old = Files.readString(prod.path("n1/ca.pem"));
        BigInteger first = prod.serial("n1/peer.pem");

        prod.run("rekey authority --step 1");
        String both = Files.readString(prod.path("n1/ca.pem"));
        prod.run("rekey authority --step 1");
        assertThat(prod.path("admin/ca.pem"))
                .hasContent(both)
                .content()
                .startsWith(old)
                .isNotEqualTo(old);
        assertThat(prod.serial("n1/peer.pem")).isEqualTo(first);
        assertThat(prod.attempt("rekey authority --step 3").output()).contains("but step 2");

        prod.run("rekey authority --step 2");
        assertThat(prod.path("n1/ca.pem")).hasContent(both);
        assertThat(prod.revokedAt("n1")).hasSize(1);
        BigInteger second = prod.serial("n1/peer.pem");

        prod.run("rekey authority --step 3");
        assertThat(prod.path("n2/ca.pem")).hasContent(both.substring(old.length()));
        assertThat(prod.revokedAt("n2"))
                .contains(first, prod.serial(APP))
                .doesNotContain(second)
                .hasSize(7);
        assertThat(authority().hasSigned(prod.certificate("n1/backup-client.pem")))
                .isTrue();
        assertThat(prod.attempt("rekey authority --step 3").code()).isOne();
        prod.run("renew");
        prod.run("rekey clients/app");
        assertThat(authority().hasSigned(prod.certificate(APP))).isTrue();
    }

    private boolean hasPublicPoint(String folder) throws IOException {
        String pem = Files.readString(prod.path(folder + "/key.pem"));
        byte[] key = Base64.getMimeDecoder().decode(pem.replaceAll("-----.*", ""));
        byte[] point = prod.certificate(folder + "/cert.pem")
                .getSubjectPublicKeyInfo()
                .getPublicKeyData()
                .getBytes();
        return new BigInteger(key).toString(16).contains(new BigInteger(1, point).toString(16));
    }

    @Test
    void keysHaveTheirPublicPointAndARenewalAddsItToReleasedOnes() throws Exception {
        assertThat(hasPublicPoint("clients/app")).isTrue();
        prod = Prod.released(directory);
        assertThat(hasPublicPoint("clients/app")).isFalse();
        String before = Files.readString(prod.path("clients/app/key.pem"));

        prod.run("renew");

        for (String folder : List.of("admin", "clients/app")) {
            assertThat(hasPublicPoint(folder)).isTrue();
        }
        assertThat(KeyedCertificate.parse(Files.readString(prod.path(APP)), before, APP)
                        .keyPem())
                .isEqualTo(Files.readString(prod.path("clients/app/key.pem")));
        assertThat(prod.run("revoke clients/app")).contains("overwritten the earlier serial", "restart is due");
    }

    /** See RFC 5280, 5.2.1 and 5.2.3. Go reads a list only in DER. */
    @Test
    void theListIsInDerWithARisingNumberAndItsAuthoritysKeyId() throws Exception {
        X509CRLHolder first = listOf("n1");
        prod.run("revoke " + prod.path("admin") + "/");
        X509CRLHolder second = listOf("n1");

        assertThat(numberOf(second)).isGreaterThan(numberOf(first));
        assertThat(AuthorityKeyIdentifier.fromExtensions(second.getExtensions()))
                .isEqualTo(AuthorityKeyIdentifier.fromExtensions(
                        prod.certificate(APP).getExtensions()));
    }

    private X509CRLHolder listOf(String member) throws IOException {
        return new X509CRLHolder(
                CertificateList.getInstance(Files.readAllBytes(prod.path(member + "/" + Folders.REVOCATIONS))));
    }

    private static BigInteger numberOf(X509CRLHolder list) {
        return CRLNumber.getInstance(list.getExtension(Extension.cRLNumber).getParsedValue())
                .getCRLNumber();
    }

    /** Release 0.3.0 wrote such lists. */
    @Test
    void aListInPemWithoutExtensionsIsRead() throws Exception {
        BigInteger lost = prod.serial(APP);
        KeyedCertificate issuer = authority().own();
        X509CRLHolder list = new X509v2CRLBuilder(issuer.certificate().getSubject(), Date.from(Instant.now()))
                .addCRLEntry(lost, Date.from(Instant.now()), CRLReason.unspecified)
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuer.key()));
        try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(prod.path("n1/" + Folders.REVOCATIONS)))) {
            out.writeObject(list);
        }

        prod.run("renew");

        assertThat(prod.revokedAt("n2")).containsExactly(lost);
    }
}
