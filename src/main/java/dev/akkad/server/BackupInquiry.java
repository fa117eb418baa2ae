package dev.akkad.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.Shell;
import dev.akkad.base.input.FileText;
import dev.akkad.member.membership.join.Pilot;
import dev.akkad.member.runtime.system.FreshThread;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.Flags;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Asks {@code akkadutl backup holds} whether the backup holds a cluster. That is a process of its own, because a member
 * loads no library for S3. On the pilot's thread.
 */
final class BackupInquiry implements Pilot.Backup {
    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long SECONDS_MAX = 300;

    private final ServerSettings settings;
    private final Path file;
    private volatile Optional<String> objection = Optional.of("it is consulting the backup");
    private volatile boolean isAsking;
    private volatile long dueNanos = System.nanoTime();

    BackupInquiry(ServerSettings settings, Path file) {
        this.settings = settings;
        this.file = file;
    }

    @Override
    public Optional<String> objection() {
        if (objection.isPresent() && !isAsking && System.nanoTime() - dueNanos >= 0) {
            isAsking = true;
            new FreshThread("akkad-backup-inquiry").execute(() -> {
                objection = ask();
                dueNanos = System.nanoTime() + REPEAT_NANOS;
                isAsking = false;
            });
        }
        return objection;
    }

    private Optional<String> ask() {
        try {
            String held = run();
            return held.equals("nothing")
                    ? Optional.empty()
                    : Optional.of("the backup holds " + held
                            + ", so no empty cluster is founded. To get it back, run this on the host of "
                            + settings.name() + ": akkadutl recover --config-file "
                            + Shell.quote(String.valueOf(settings.flags().getOrDefault(Flags.CONFIG_FILE, "FILE")))
                            + " --identity KEY");
        } catch (IOException e) {
            return Optional.of("the backup may hold a cluster, and cannot be read: " + FileText.of(e));
        }
    }

    private String run() throws IOException {
        String own = System.getProperty("java.class.path");
        Process tool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        own
                                + File.pathSeparator
                                + Path.of(own.split(File.pathSeparator, 2)[0]).resolveSibling("s3/*"),
                        "dev.akkad.tools.cli.Akkadutl",
                        "backup",
                        "holds",
                        file.toAbsolutePath().toString())
                .redirectErrorStream(true)
                .start();
        var unused = tool.onExit()
                .orTimeout(SECONDS_MAX, TimeUnit.SECONDS)
                .whenComplete((ended, late) -> tool.toHandle().destroyForcibly());
        try (BufferedReader output = tool.inputReader(UTF_8)) {
            String last = "no answer";
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                last = last.startsWith("Error: ") ? last : line;
            }
            if (tool.onExit().join().exitValue() != 0) {
                throw new IOException(last.replace("Error: ", ""));
            }
            return last;
        }
    }
}
