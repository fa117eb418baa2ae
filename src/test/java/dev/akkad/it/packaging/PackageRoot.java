package dev.akkad.it.packaging;

import dev.akkad.Judges;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * A directory into which dpkg installs. It cannot be entered, so a package's scripts run outside and are told of it.
 */
public record PackageRoot(Path directory) {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Returns what dpkg and the scripts printed. */
    public String install(Path deb) {
        try {
            Files.createDirectories(resolve("etc"));
            Path database = resolve("var/lib/dpkg");
            Files.createDirectories(database.resolve("info"));
            Files.createDirectories(database.resolve("updates"));
            Files.writeString(database.resolve("status"), "", StandardOpenOption.CREATE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return dpkg("--install", deb.toString());
    }

    String dpkg(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Judges.installed("dpkg").toString(),
                "--root=" + directory,
                "--force-not-root,script-chrootless,depends,unsafe-io",
                "--no-force-confold,confdef",
                "--log=" + resolve("dpkg.log")));
        command.addAll(Arrays.asList(arguments));
        String tools = Judges.systemdAnalyze().getParent() + ":" + System.getenv("PATH") + ":/usr/sbin:/sbin";
        Shell.Result result = Shell.run(LIMIT, Map.of("PATH", tools, "LC_ALL", "C"), command);
        return result.ok() + result.stderr();
    }

    Path resolve(String path) {
        return directory.resolve(path);
    }
}
