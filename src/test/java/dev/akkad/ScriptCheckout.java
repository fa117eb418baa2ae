package dev.akkad;

import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A small git repository, in which real scripts of the build run among stand-ins for the others. */
record ScriptCheckout(Path home) {
    static ScriptCheckout with(Path directory, String... scripts) throws IOException {
        Judges.installed("git");
        ScriptCheckout checkout = new ScriptCheckout(directory.resolve("a checkout"));
        for (String script : scripts) {
            checkout.write(script, Files.readString(Path.of(script)));
        }
        checkout.write(".gitignore", "/ran\n/clock\n/target\n/*.sh\n");
        checkout.run("git init -q").ok();
        return checkout;
    }

    void write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Commits all changes, and a new file of this name. */
    void commit(String name) throws IOException {
        write(name, "new");
        run("git add -A && git -c user.name=test -c user.email=test@localhost commit -qm change")
                .ok();
    }

    /** Without this JVM's variables, which belong to the real {@code bin/check}. */
    Shell.Result run(String command) {
        String path = "PATH=" + home.resolve("bin") + ":" + System.getenv("PATH");
        return Shell.run(
                Duration.ofMinutes(1),
                Map.of(),
                List.of("env", "-i", "-C", home.toString(), path, "sh", "-c", "exec 2>&1; : >ran; " + command));
    }

    /** What the stand-ins have added to the file {@code ran} during the last command. */
    List<String> ran() throws IOException {
        return Files.readAllLines(home.resolve("ran"));
    }
}
