package dev.akkad.tools.setup;

import dev.akkad.tools.pki.Authority;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.bouncycastle.cert.X509CertificateHolder;

/**
 * The directory's two authorities, one for the members and one for the clients. While they are replaced, their
 * successors lie beside them.
 */
final class Authorities {
    static final String FOLDER = "authority/";

    private static final String NEXT = FOLDER + "next-";
    private static final String ISSUING = NEXT + "issues";
    private static final List<String> NAMES = List.of("clients", "peers");

    /** How far a replacement has come. */
    enum Stage {
        NONE,
        /** The folders trust both pairs, and the old one issues. */
        TRUSTED,
        /** The folders trust both pairs, and the new one issues. */
        ISSUING
    }

    private final Draft draft;

    Authorities(Draft draft) {
        this.draft = draft;
    }

    /** For the cluster's token, and for its authorities. */
    static String newName() {
        return "akkad-" + HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    }

    void create(String name) throws IOException {
        create(FOLDER, name);
    }

    private void create(String prefix, String name) throws IOException {
        for (String each : NAMES) {
            Authority authority = Authority.create(name + " " + each);
            draft.write(prefix + each + ".key", authority.own().keyPem());
            draft.write(prefix + each + ".pem", authority.own().certificatePem());
        }
    }

    Stage stage() {
        if (draft.exists(ISSUING)) {
            return Stage.ISSUING;
        }
        return draft.exists(NEXT + "peers.pem") ? Stage.TRUSTED : Stage.NONE;
    }

    void createNext() throws IOException {
        create(NEXT, newName());
    }

    void issueFromNext() throws IOException {
        draft.write(ISSUING, "akkadutl rekey authority has done step 2.\n");
    }

    void dropOld() throws IOException {
        List<String> files = List.of("peers.pem", "peers.key", "clients.pem", "clients.key");
        for (String file : files) {
            draft.write(FOLDER + file, draft.read(NEXT + file));
        }
        draft.delete(ISSUING);
        for (String file : files) {
            draft.delete(NEXT + file);
        }
    }

    Authority signerOf(Credential credential) throws IOException {
        return read((stage() == Stage.ISSUING ? NEXT : FOLDER) + nameFor(credential));
    }

    /** The authorities of such a certificate, in PEM. */
    String trusted(Credential credential) throws IOException {
        String current = draft.text(FOLDER + nameFor(credential) + ".pem");
        return stage() == Stage.NONE ? current : current + draft.text(NEXT + nameFor(credential) + ".pem");
    }

    boolean haveSigned(X509CertificateHolder certificate, Credential credential) throws IOException {
        return read(FOLDER + nameFor(credential)).hasSigned(certificate)
                || stage() != Stage.NONE && read(NEXT + nameFor(credential)).hasSigned(certificate);
    }

    List<String> certificateFiles() {
        List<String> files = new ArrayList<>();
        List.of(FOLDER, NEXT).forEach(prefix -> NAMES.forEach(name -> files.add(prefix + name + ".pem")));
        files.removeIf(file -> !draft.exists(file));
        return files;
    }

    private static String nameFor(Credential credential) {
        return credential == Credential.PEER ? "peers" : "clients";
    }

    private Authority read(String name) throws IOException {
        return Authority.parse(
                draft.text(name + ".pem"),
                draft.text(name + ".key"),
                draft.path(name + ".*").toString());
    }
}
