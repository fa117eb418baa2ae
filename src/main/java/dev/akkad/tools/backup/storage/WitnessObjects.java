package dev.akkad.tools.backup.storage;

import dev.akkad.base.Checks;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The requests of {@link dev.akkad.member.consensus.witness.WitnessStore}, as calls that may block for ever. */
interface WitnessObjects {
    int OBJECT_BYTES_MAX = 4096;
    int NAMES_MAX = 100_000;

    void createFolder(String folder) throws IOException;

    boolean create(String name, String content) throws IOException;

    Optional<String> read(String name) throws IOException;

    Set<String> list() throws IOException;

    /** A partial listing could hide a claim, so one that is too long fails. */
    static void add(Set<String> names, String name) {
        Checks.require(names.size() < NAMES_MAX, "the witness holds more than %d objects", NAMES_MAX);
        names.add(name);
    }
}
