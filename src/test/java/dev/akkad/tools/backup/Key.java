package dev.akkad.tools.backup;

import java.nio.file.Path;

/** A new age key. */
public record Key(Path identity, String recipient) {
    public static Key in(Path directory, String name) {
        Path file = directory.resolve(name + ".key");
        return new Key(file, Tools.akkadutl("backup", "keygen", file).ok());
    }

    public String encryptTo() {
        return "--encrypt-to=" + recipient;
    }
}
