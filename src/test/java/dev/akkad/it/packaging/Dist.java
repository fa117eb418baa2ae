package dev.akkad.it.packaging;

import dev.akkad.it.cluster.Program;
import dev.akkad.member.membership.version.Build;
import java.nio.file.Path;

/** The files that the build has put into {@code target/dist}. */
final class Dist {
    static final Path DIRECTORY = Program.CHECKOUT.resolve("target/dist");
    static final Path PACKAGE = DIRECTORY.resolve("akkad_" + Build.VERSION + "_all.deb");
    static final String NAME = "akkad-" + Build.VERSION;
    static final String NAME_WITH_RUNTIME =
            NAME + "-linux-" + System.getProperty("os.arch").replace("aarch64", "arm64");

    private Dist() {}

    static Path archive(String name) {
        return DIRECTORY.resolve(name + ".tar.gz");
    }
}
