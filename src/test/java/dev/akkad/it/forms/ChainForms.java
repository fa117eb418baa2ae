package dev.akkad.it.forms;

import static dev.akkad.it.forms.Accepted.BOTH;
import static dev.akkad.it.forms.Accepted.HARMLESS;
import static dev.akkad.it.forms.Accepted.NEITHER;
import static dev.akkad.it.forms.Accepted.onlyByEtcd;
import static dev.akkad.it.forms.Issued.authority;
import static dev.akkad.it.forms.Issued.named;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLDistPoint;
import org.bouncycastle.asn1.x509.CertificatePolicies;
import org.bouncycastle.asn1.x509.DistributionPoint;
import org.bouncycastle.asn1.x509.DistributionPointName;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PolicyInformation;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;

/** The certificates that a client presents, its own first, and the CA file that they are checked against. */
final class ChainForms {
    private static final ASN1ObjectIdentifier EXAMPLE = new ASN1ObjectIdentifier("2.999.1");
    private static final int DNS = GeneralName.dNSName;
    private static final int URI = GeneralName.uniformResourceIdentifier;

    private final List<Form<List<Issued>>> forms = new ArrayList<>();
    private final StringBuilder bundle = new StringBuilder();
    private final Issued root;

    ChainForms() throws IOException, GeneralSecurityException {
        root = trusted(authority("root").with(Extension.subjectKeyIdentifier, new SubjectKeyIdentifier(new byte[20])));
        keysAndSignatures();
        names();
        extensions();
        chains();
        constraints();
        authorities();
    }

    List<Form<List<Issued>>> all() {
        return forms;
    }

    /** For a handshake without a session ticket. */
    List<Form<List<Issued>>> withoutTicket() throws IOException, GeneralSecurityException {
        List<Issued> chain = List.of(client().names(80).by(root));
        return List.of(new Form<>("80 KiB of names", onlyByEtcd(Reasons.HELD_FOR_STRANGERS), chain));
    }

    String bundle() {
        return bundle.toString();
    }

    private void keysAndSignatures() throws IOException, GeneralSecurityException {
        for (String kind : List.of("P-256", "P-521", "Ed25519", "RSA-1024")) {
            leaf("a key of " + kind, BOTH, client().key(kind));
        }
        leaf("a key of RSA-512", NEITHER, client().key("RSA-512"));
        leaf("a signature with SHA-1", NEITHER, client().signature("SHA1withECDSA"));
        leaf("a signature with SHA-512", BOTH, client().signature("SHA512withECDSA"));
        Issued rsa = trusted(authority("rsa").key("RSA-2048"));
        add(
                "a signature with PSS",
                BOTH,
                client().signature("SHA256withRSAandMGF1").by(rsa));
        add("a signature with MD5", NEITHER, client().signature("MD5withRSA").by(rsa));
        leaf("version 1", BOTH, client().version1());
        leaf("an expired certificate", NEITHER, client().expired());
        leaf("the serial number 0", BOTH, client().serial(BigInteger.ZERO));
        leaf("a serial number of 32 bytes", BOTH, client().serial(BigInteger.TWO.pow(250)));
        leaf("a negative serial number", HARMLESS, client().serial(BigInteger.valueOf(-5)));
    }

    private void names() throws IOException, GeneralSecurityException {
        for (String name : List.of("etcd_1", "*.akkad.test", "akkad.test.", "127.0.0.1", "a:2379", "")) {
            leaf("the host name '" + name + "'", BOTH, client().name(DNS, name));
        }
        leaf("an address with a mask", NEITHER, client().name(GeneralName.iPAddress, "10.0.0.0/8"));
        leaf("no subject", BOTH, named("").name(DNS, "akkad.test"));
        leaf("no subject, and a SPIFFE id", BOTH, critical(named(""), URI, "spiffe://akkad.test/client"));
        leaf("no subject and no other name", BOTH, named(""));
        leaf("a URI without a scheme", BOTH, client().name(URI, "client"));
        leaf("a critical URI without a scheme", onlyByEtcd(Reasons.NOT_IN_JAVA), critical(client(), URI, "client"));
        leaf("a common name of 200 letters", BOTH, named("#0c81c8" + "61".repeat(200)));
        leaf("60 KiB of names", BOTH, client().names(60));
        leaf("80 KiB of names, which fit no ticket of Go", NEITHER, client().names(80));
    }

    private void extensions() throws IOException, GeneralSecurityException {
        leaf("clientAuth alone", BOTH, used(client(), KeyPurposeId.id_kp_clientAuth));
        leaf("serverAuth alone", NEITHER, used(client(), KeyPurposeId.id_kp_serverAuth));
        leaf("any extended key usage", BOTH, used(client(), KeyPurposeId.anyExtendedKeyUsage));
        leaf("no digitalSignature", BOTH, client().with(Extension.keyUsage, new KeyUsage(KeyUsage.keyAgreement)));
        leaf("an unknown extension", BOTH, client().with(EXAMPLE, DERNull.INSTANCE));
        leaf("an unknown critical extension", NEITHER, client().critical(EXAMPLE, DERNull.INSTANCE));
        var policies = new CertificatePolicies(new PolicyInformation(EXAMPLE));
        leaf("a critical policy", BOTH, client().critical(Extension.certificatePolicies, policies));
        var place = new DistributionPointName(new GeneralNames(new GeneralName(URI, "http://akkad.test/crl")));
        var points = new CRLDistPoint(new DistributionPoint[] {new DistributionPoint(place, null, null)});
        leaf("critical distribution points", BOTH, client().critical(Extension.cRLDistributionPoints, points));
        var otherId = new AuthorityKeyIdentifier(new byte[] {1, 2, 3});
        leaf("another key id of its authority", BOTH, client().with(Extension.authorityKeyIdentifier, otherId));
        var issuer = new GeneralNames(new GeneralName(root.certificate().getSubject()));
        var otherSerial = new AuthorityKeyIdentifier(new byte[20], issuer, BigInteger.TEN);
        leaf(
                "the serial of a former CA certificate",
                BOTH,
                client().with(Extension.authorityKeyIdentifier, otherSerial));
    }

    private void chains() throws IOException, GeneralSecurityException {
        Issued upper = authority("upper").by(root);
        Issued lower = authority("lower").by(upper);
        Issued leaf = client().by(lower);
        Issued expired = authority("lower").keys(lower.keys()).expired().by(upper);
        add("a chain in order", BOTH, leaf, lower, upper);
        add("a chain out of order, with its root", BOTH, leaf, root, upper, lower);
        add("a chain with a repetition", BOTH, leaf, leaf, lower, lower, upper);
        add("a chain with a stranger", BOTH, leaf, authority("stranger").bySelf(), lower, upper);
        Issued junk = Issued.named("junk").names(5).bySelf();
        add("a spare with 5 KiB of names", onlyByEtcd(Reasons.HELD_FOR_STRANGERS), leaf, lower, upper, junk);
        add("a chain with an expired spare", BOTH, leaf, expired, lower, upper);
        add("a chain with an expired link", NEITHER, leaf, expired, upper);
        add("a chain with a gap", NEITHER, leaf, upper);
        through("an issuer that is no CA", NEITHER, named("issuer"), client());
        through("an issuer of version 1", NEITHER, named("issuer").version1(), client());
        through("an issuer for clientAuth", BOTH, used(authority("issuer"), KeyPurposeId.id_kp_clientAuth), client());
        through(
                "an issuer for serverAuth",
                NEITHER,
                used(authority("issuer"), KeyPurposeId.id_kp_serverAuth),
                client());
        forms.add(new Form<>("a chain of 32 certificates", BOTH, deep()));
    }

    List<Issued> deep() throws IOException, GeneralSecurityException {
        List<Issued> deep = new ArrayList<>(List.of(root));
        for (int i = 0; i < 30; i++) {
            deep.add(0, authority("level " + i).by(deep.get(0)));
        }
        deep.add(0, client().by(deep.get(0)));
        return deep;
    }

    private void constraints() throws IOException, GeneralSecurityException {
        through("a permitted name", BOTH, constrained("issuer"), client().name(DNS, "a_1.akkad.test"));
        through("a name that is not permitted", NEITHER, constrained("issuer"), client().name(DNS, "other.test"));
        through("a user under an issuer for hosts", onlyByEtcd(Reasons.USER_NAME), constrained("issuer"), client());
        GeneralName[] odd = {new GeneralName(URI, "client"), new GeneralName(DNS, "other.test")};
        Issued.Draft hidden = named("a.akkad.test").with(Extension.subjectAlternativeName, new GeneralNames(odd));
        through("a name that is not permitted, behind an odd one", NEITHER, constrained("issuer"), hidden);
        GeneralSubtree[] excluded = {new GeneralSubtree(new GeneralName(DNS, "kept.akkad.test"))};
        for (String name : List.of("free.akkad.test", "kept.akkad.test", "kept.akkad.test.", "*.akkad.test")) {
            through(
                    name + " under an issuer that excludes kept.akkad.test",
                    name.startsWith("free") ? BOTH : NEITHER,
                    authority("issuer").critical(Extension.nameConstraints, new NameConstraints(null, excluded)),
                    client().name(DNS, name));
        }
        Issued limited = trusted(constrained("limited"));
        add("a user under a root for hosts", BOTH, client().by(limited));
        add(
                "a name that the root forbids",
                NEITHER,
                client().name(DNS, "other.test").by(limited));
        Issued flat = trusted(named("flat").critical(Extension.basicConstraints, new BasicConstraints(0)));
        Issued below = authority("below").by(flat);
        add("a path that is too long", NEITHER, client().by(below), below);
    }

    private void authorities() throws IOException, GeneralSecurityException {
        under("a root of version 1", BOTH, named("first version").version1());
        under("a root signed with SHA-1", BOTH, authority("sha1").signature("SHA1withECDSA"));
        under("a root of Ed25519", BOTH, authority("edwards").key("Ed25519"));
        under("a root of RSA-1024", BOTH, authority("short").key("RSA-1024"));
        under("a root of RSA-512", NEITHER, authority("shorter").key("RSA-512"));
        under(
                "a root of P-224",
                onlyByEtcd(Reasons.NOT_IN_JAVA),
                authority("small").key("P-224"));
        under("a root that is no CA", NEITHER, named("no authority"));
        under("an expired root", NEITHER, authority("expired").expired());
        add("a trusted certificate itself", BOTH, trusted(named("itself")));
        add("an unknown root", NEITHER, client().by(authority("unknown").bySelf()));
        add(
                "another root of the same name",
                NEITHER,
                client().by(authority("root").bySelf()));
        Issued labelled = authority("labelled").bySelf();
        bundle.append(Issued.pem("X509 CERTIFICATE", labelled.certificate().getEncoded()));
        add("a root as X509 CERTIFICATE", BOTH, client().by(labelled));
    }

    private static Issued.Draft client() {
        return named("client");
    }

    private static Issued.Draft used(Issued.Draft draft, KeyPurposeId use) throws IOException {
        return draft.critical(Extension.extendedKeyUsage, new ExtendedKeyUsage(use));
    }

    private static Issued.Draft critical(Issued.Draft draft, int kind, String name) throws IOException {
        return draft.critical(Extension.subjectAlternativeName, new GeneralNames(new GeneralName(kind, name)));
    }

    private static Issued.Draft constrained(String name) throws IOException {
        GeneralSubtree[] permitted = {new GeneralSubtree(new GeneralName(DNS, "akkad.test"))};
        return authority(name).critical(Extension.nameConstraints, new NameConstraints(permitted, null));
    }

    private Issued trusted(Issued.Draft draft) throws IOException, GeneralSecurityException {
        Issued issued = draft.bySelf();
        bundle.append(issued.pem());
        return issued;
    }

    private void leaf(String name, Accepted accepted, Issued.Draft leaf) throws IOException, GeneralSecurityException {
        add(name, accepted, leaf.by(root));
    }

    private void under(String name, Accepted accepted, Issued.Draft top) throws IOException, GeneralSecurityException {
        add(name, accepted, client().by(trusted(top)));
    }

    private void through(String name, Accepted accepted, Issued.Draft issuer, Issued.Draft leaf)
            throws IOException, GeneralSecurityException {
        Issued middle = issuer.by(root);
        add(name, accepted, leaf.by(middle), middle);
    }

    private void add(String name, Accepted accepted, Issued... chain) {
        forms.add(new Form<>(name, accepted, List.of(chain)));
    }
}
