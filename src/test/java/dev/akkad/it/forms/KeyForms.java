package dev.akkad.it.forms;

import static dev.akkad.it.forms.Accepted.BOTH;
import static dev.akkad.it.forms.Accepted.HARMLESS;
import static dev.akkad.it.forms.Accepted.NEITHER;
import static dev.akkad.it.forms.Issued.pem;

import dev.akkad.Pki;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.DERTaggedObject;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.BigIntegers;

/** The files of {@code --cert-file} and {@code --key-file}. */
final class KeyForms {
    private static final String PLAIN = "PRIVATE KEY";

    private final List<Form<Texts>> forms = new ArrayList<>();
    private final KeyPair rsa = Issued.keys("RSA-2048");
    private final KeyPair curved = Issued.keys("P-256");
    private final KeyPair edwards = Issued.keys("Ed25519");

    /** @param served each form has another, so that a server which keeps its previous certificate is noticed */
    record Texts(String certificate, String key, String served) {}

    private KeyForms() throws GeneralSecurityException {}

    static List<Form<Texts>> all(Path directory) throws IOException, GeneralSecurityException {
        KeyForms all = new KeyForms();
        all.labels();
        all.texts();
        all.kinds();
        all.structures(directory);
        return all.forms;
    }

    private void labels() throws IOException, GeneralSecurityException {
        byte[] pkcs1 = inner(rsa).getEncoded();
        byte[] sec1 = sec1(32).getEncoded();
        add("PKCS #1", BOTH, rsa, pem("RSA " + PLAIN, pkcs1));
        add("SEC 1", BOTH, curved, pem("EC " + PLAIN, sec1));
        add("PKCS #1 as PRIVATE KEY", BOTH, rsa, pem(PLAIN, pkcs1));
        add("SEC 1 as PRIVATE KEY", BOTH, curved, pem(PLAIN, sec1));
        add("PKCS #8 as RSA PRIVATE KEY", BOTH, rsa, pkcs8("RSA " + PLAIN, rsa));
        add("PKCS #8 as EC PRIVATE KEY", BOTH, curved, pkcs8("EC " + PLAIN, curved));
        add("PKCS #8 as ED25519 PRIVATE KEY", BOTH, edwards, pkcs8("ED25519 " + PLAIN, edwards));
        add("an open key as ENCRYPTED PRIVATE KEY", BOTH, curved, pkcs8("ENCRYPTED " + PLAIN, curved));
        add("a key as KEY", NEITHER, curved, pkcs8("KEY", curved));
        add("another key", NEITHER, curved, pkcs8(PLAIN, Issued.keys("P-256")));
        add("a key of another kind", NEITHER, curved, pem("EC " + PLAIN, pkcs1));
        add(
                "EC PARAMETERS before the key",
                BOTH,
                curved,
                pem("EC PARAMETERS", curve().toASN1Primitive().getEncoded()) + pem("EC " + PLAIN, sec1));
    }

    private void texts() throws IOException, GeneralSecurityException {
        edit("text around the blocks", BOTH, text -> "Bag Attributes\n  friendlyName: J\u00fcrgen\n" + text + "end");
        edit("a rule of dashes before the blocks", BOTH, text -> "-----BEGIN -----\n-----BEGIN ----\n" + text);
        edit("CRLF", BOTH, text -> text.replace("\n", "\r\n"));
        edit("no last line feed", BOTH, String::strip);
        edit("base64 in one line", BOTH, text -> text.replaceAll("(?<!-)\n(?!-)", ""));
        edit("blanks within base64", BOTH, text -> text.replaceAll("(?<!-)\n(?!-)", " \t"));
        edit("headers in the blocks", BOTH, text -> text.replaceFirst("\n", "\nComment: not ENCRYPTED\n\n"));
        edit("indented blocks", HARMLESS, text -> text.indent(2));
        Issued both = Issued.named("both").bySelf();
        String file = both.keyPem() + both.pem();
        forms.add(new Form<>("key and certificate in one file", BOTH, new Texts(file, file, both.pem())));
    }

    private void kinds() throws IOException, GeneralSecurityException {
        for (String kind : List.of("P-384", "P-521", "Ed25519", "RSA-1024", "RSA-3072")) {
            add(kind, BOTH, Issued.named("kind").key(kind).bySelf());
        }
        add("P-224", NEITHER, Issued.named("kind").key("P-224").bySelf());
        add("a certificate of version 1", BOTH, Issued.named("old").version1().bySelf());
        add("an expired certificate", BOTH, Issued.named("old").expired().bySelf());
        add("80 KiB of names", BOTH, Issued.named("many").names(80).bySelf());
    }

    private void structures(Path directory) throws IOException, GeneralSecurityException {
        add("SEC 1 padded with zeros", BOTH, curved, pem("EC " + PLAIN, sec1(34).getEncoded()));
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(edwards.getPrivate().getEncoded());
        byte[] point = SubjectPublicKeyInfo.getInstance(edwards.getPublic().getEncoded())
                .getPublicKeyData()
                .getBytes();
        var withPoint = new PrivateKeyInfo(info.getPrivateKeyAlgorithm(), info.parsePrivateKey(), null, point);
        add("PKCS #8 of version 2", BOTH, edwards, pem(PLAIN, withPoint.getEncoded()));
        ASN1Encodable[] withoutCrt = Arrays.copyOf(inner(rsa).toArray(), 6);
        add("PKCS #1 without CRT values", BOTH, rsa, pem("RSA " + PLAIN, new DERSequence(withoutCrt).getEncoded()));

        Path key = directory.resolve("primes.key");
        Path certificate = directory.resolve("primes.pem");
        Pki.openssl("genrsa", "-primes=3", "-out=" + key, "2048");
        Pki.openssl("req", "-x509", "-key=" + key, "-subj=/CN=primes", "-out=" + certificate);
        String served = Files.readString(certificate);
        forms.add(new Form<>("RSA with three primes", BOTH, new Texts(served, Files.readString(key), served)));
    }

    private static ASN1Sequence inner(KeyPair keys) throws IOException {
        return ASN1Sequence.getInstance(
                PrivateKeyInfo.getInstance(keys.getPrivate().getEncoded()).parsePrivateKey());
    }

    private ASN1Encodable curve() {
        return PrivateKeyInfo.getInstance(curved.getPrivate().getEncoded())
                .getPrivateKeyAlgorithm()
                .getParameters();
    }

    private DERSequence sec1(int bytes) throws IOException {
        BigInteger secret = ECPrivateKey.getInstance(inner(curved)).getKey();
        return new DERSequence(new ASN1Encodable[] {
            new ASN1Integer(1),
            new DEROctetString(BigIntegers.asUnsignedByteArray(bytes, secret)),
            new DERTaggedObject(0, curve())
        });
    }

    private static String pkcs8(String label, KeyPair keys) {
        return pem(label, keys.getPrivate().getEncoded());
    }

    private void add(String name, Accepted accepted, KeyPair keys, String key)
            throws IOException, GeneralSecurityException {
        String certificate = Issued.named("member").keys(keys).bySelf().pem();
        forms.add(new Form<>(name, accepted, new Texts(certificate, key, certificate)));
    }

    private void add(String name, Accepted accepted, Issued issued) throws IOException {
        forms.add(new Form<>(name, accepted, new Texts(issued.pem(), issued.keyPem(), issued.pem())));
    }

    private void edit(String name, Accepted accepted, UnaryOperator<String> edit)
            throws IOException, GeneralSecurityException {
        Issued issued = Issued.named("member").bySelf();
        Texts texts = new Texts(edit.apply(issued.pem()), edit.apply(issued.keyPem()), issued.pem());
        forms.add(new Form<>(name, accepted, texts));
    }
}
