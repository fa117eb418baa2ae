package dev.akkad.server;

import dev.akkad.server.config.LogSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.Logging;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/** {@code akkad local}: a whole cluster on loopback in this process. */
final class LocalProgram {
    private static final String CLUSTER_FILE = "cluster";
    private static final String LOG_FILE = "akkad.log";

    private final MemberFactory factory;
    private final LocalOptions options;
    private final PrintStream out;

    LocalProgram(MemberFactory factory, LocalOptions options, PrintStream out) {
        this.factory = factory;
        this.options = options;
        this.out = out;
    }

    /** Runs until a signal or a member ends it; returns the exit code. */
    int run(Stopper stopper, Trainer trainer) throws InterruptedException {
        Path directory = options.ephemeral() ? temporaryDirectory() : options.dataDir();
        if (options.ephemeral()) {
            stopper.afterwards(() -> delete(directory));
        }
        List<ServerSettings> all = options.settings(directory);
        LogSettings log = all.get(0).log();
        boolean isInteractive = Boolean.getBoolean("akkad.terminal")
                && "default".equals(all.get(0).flags().get("log-outputs"));
        Logging.apply(isInteractive ? toFile(log, directory) : log);
        verifySameCluster(directory);
        Server server = new Server(factory);
        List<RunningMember> members = server.start(all);
        members.forEach(stopper::add);
        writeCluster(directory);
        out.println("endpoints: " + options.endpoints());
        CompletionStage<Void> page =
                members.get(0).page().thenAccept(served -> served.ifPresent(url -> out.println("page: " + url)));
        CompletableFuture<?>[] ready = new CompletableFuture<?>[members.size()];
        for (int i = 0; i < ready.length; i++) {
            ServerSettings settings = all.get(i);
            ready[i] = members.get(i)
                    .ready()
                    .runAfterBoth(page, () -> printReady(settings))
                    .toCompletableFuture();
        }
        if (options.training()) {
            trainer.train(server, stopper::add, all, members, directory);
            return stopper.stopAll();
        }
        if (isInteractive) {
            var unused = CompletableFuture.allOf(ready).thenRun(() -> welcome(all.get(0), directory));
        }
        int exitCode = stopper.awaitEnd();
        if (isInteractive && exitCode != ExitCode.STOPPED) {
            out.println("a member failed; see " + directory.resolve(LOG_FILE));
        }
        return exitCode;
    }

    private static LogSettings toFile(LogSettings log, Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw StartupException.directory(e);
        }
        return new LogSettings(log.level(), List.of(directory.resolve(LOG_FILE).toString()), log.console(), null);
    }

    private void welcome(ServerSettings first, Path directory) {
        out.println();
        out.println("Try:  " + System.getProperty("akkad.command", "akkad") + "ctl --endpoints "
                + first.client().listenUrls().get(0) + " put greeting hello");
        out.println("Data: " + directory + (options.ephemeral() ? " (deleted at the end)" : ""));
        out.println("Log:  " + directory.resolve(LOG_FILE));
        out.println("Ctrl-C stops the cluster.");
    }

    private void printReady(ServerSettings settings) {
        out.println("member " + settings.name() + " ready to serve client requests at "
                + settings.client().listenUrls().get(0) + ", data in " + settings.dataDir());
    }

    /** A different member count or base port would start a different cluster on the same data. */
    private void verifySameCluster(Path directory) {
        Path file = directory.resolve(CLUSTER_FILE);
        try {
            String kept = Files.exists(file) ? Files.readString(file).strip() : options.initialCluster();
            if (!kept.equals(options.initialCluster())) {
                throw StartupException.refused(directory + " holds another cluster: " + kept
                        + "; start it with the same --members and --base-port, or choose another --data-dir");
            }
        } catch (IOException e) {
            throw StartupException.refused("cannot read " + file + ": " + e.getMessage());
        }
    }

    private void writeCluster(Path directory) {
        try {
            Files.writeString(directory.resolve(CLUSTER_FILE), options.initialCluster() + "\n");
        } catch (IOException e) {
            throw StartupException.refused("cannot write to " + directory + ": " + e.getMessage());
        }
    }

    private static Path temporaryDirectory() {
        try {
            return Files.createTempDirectory("akkad-local");
        } catch (IOException e) {
            throw StartupException.refused("cannot make a temporary directory: " + e.getMessage());
        }
    }

    private static void delete(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            LoggerFactory.getLogger(LocalProgram.class).warn("cannot delete {}: {}", directory, e.toString());
        }
    }
}
