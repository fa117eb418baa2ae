package dev.akkad.server;

import dev.akkad.base.DaemonThreads;
import dev.akkad.base.JsonOutput;
import dev.akkad.server.config.LabFlags;
import dev.akkad.server.config.LogSettings;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.Logging;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/** {@code akkad local}: a whole cluster on loopback. With {@code --lab}, each of several members is a child process. */
final class LocalProgram {
    private static final String CLUSTER_FILE = "cluster";
    private static final String LOG_FILE = "akkad.log";

    private final MemberFactory factory;
    private final LocalOptions options;
    private final PrintStream out;

    LocalProgram(MemberFactory factory, LocalOptions options, PrintStream out) {
        this.factory = factory;
        LabFlags lab = options.settings(options.dataDir()).get(0).lab();
        this.options = lab == null ? options : options.withLabAt(lab.listenUrl());
        this.out = out;
    }

    /** Runs until a signal or a member ends it; returns the exit code. */
    int run(Stopper stopper, Trainer trainer) throws InterruptedException {
        Path directory = options.ephemeral() ? temporaryDirectory() : options.dataDir();
        if (options.ephemeral()) {
            stopper.afterwards(() -> delete(directory));
        }
        List<ServerSettings> all = options.settings(directory);
        if (options.child().isPresent()) {
            return runAsChild(all.get(options.child().getAsInt()), stopper);
        }
        LogSettings log = all.get(0).log();
        boolean isInteractive = Boolean.getBoolean("akkad.terminal")
                && "default".equals(all.get(0).flags().get("log-outputs"));
        Logging.apply(isInteractive ? toFile(log, directory) : log);
        verifySameCluster(directory);
        if (options.pair()) {
            prepareWitness(directory);
        }
        int exitCode = all.get(0).lab() != null && all.size() > 1
                ? runChildren(all, directory, isInteractive, stopper)
                : runHere(all, directory, isInteractive, stopper, trainer);
        if (isInteractive && exitCode != ExitCode.STOPPED) {
            out.println("a member failed; see " + directory.resolve(LOG_FILE));
        }
        return exitCode;
    }

    private int runHere(
            List<ServerSettings> all, Path directory, boolean isInteractive, Stopper stopper, Trainer trainer)
            throws InterruptedException {
        Server server = new Server(factory);
        List<RunningMember> members = server.start(all);
        members.forEach(stopper::add);
        writeCluster(directory);
        out.println("endpoints: " + options.endpoints());
        String playground = all.get(0).lab() == null ? "" : new PlaygroundHook(options, all, out).serve();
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
            var unused = CompletableFuture.allOf(ready).thenRun(() -> welcome(all.get(0), directory, playground));
        }
        return stopper.awaitEnd();
    }

    private int runChildren(List<ServerSettings> all, Path directory, boolean isInteractive, Stopper stopper) {
        Ports.requireFree(all);
        createDirectory(directory);
        writeCluster(directory);
        out.println("endpoints: " + options.endpoints());
        Optional.ofNullable(all.get(0).client().pageUrl()).ifPresent(url -> out.println("page: " + url));
        PlaygroundHook playground = new PlaygroundHook(options, all, out);
        Redirect log =
                isInteractive ? Redirect.appendTo(directory.resolve(LOG_FILE).toFile()) : Redirect.INHERIT;
        playground.addChildren(directory, log);
        String url = playground.serve();
        CompletableFuture<Void> ready = playground.startChildren(stopper);
        if (isInteractive) {
            var unused = ready.thenRun(() -> welcome(all.get(0), directory, url));
        }
        int exitCode = playground.awaitFailedStart();
        stopper.stopAll();
        return exitCode;
    }

    private int runAsChild(ServerSettings settings, Stopper stopper) throws InterruptedException {
        Logging.apply(settings.log().ofProcess(settings.name()));
        DaemonThreads.start("akkad-parent", () -> {
            awaitEndOfInput();
            Stopper.end(stopper.stopAll());
        });
        RunningMember member = new Server(factory).start(List.of(settings)).get(0);
        stopper.add(member);
        var unused = member.ready().runAfterBoth(member.page(), () -> printReady(settings));
        return stopper.awaitEnd();
    }

    /** The parent holds the other end of the pipe, which the kernel closes even after SIGKILL. */
    private static void awaitEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            LoggerFactory.getLogger(LocalProgram.class).warn("lost the pipe to the parent process: {}", e.toString());
        }
    }

    private static void createDirectory(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw StartupException.directory(e);
        }
    }

    /** At every start, because the file has an absolute path, and the directory may have moved. */
    private static void prepareWitness(Path directory) {
        Path witness = directory.resolve("witness").toAbsolutePath().normalize();
        createDirectory(witness);
        write(directory, LocalOptions.WITNESS_FILE, "target: " + JsonOutput.PLAIN.quote(witness.toString()));
    }

    private static LogSettings toFile(LogSettings log, Path directory) {
        createDirectory(directory);
        return new LogSettings(log.level(), List.of(directory.resolve(LOG_FILE).toString()), log.console(), null);
    }

    /** @param playground its URL; empty without one */
    private void welcome(ServerSettings first, Path directory, String playground) {
        out.println();
        if (!playground.isEmpty()) {
            out.println("Play: open " + playground + " in a browser");
        }
        out.println("Try:  " + System.getProperty("akkad.command", "akkad") + "ctl --endpoints "
                + first.client().listenUrls().get(0) + " put greeting hello");
        out.println("Data: " + directory + (options.ephemeral() ? " (deleted at the end)" : ""));
        out.println("Log:  " + directory.resolve(LOG_FILE));
        out.println("Ctrl-C stops the cluster.");
    }

    static String readyPrefix(ServerSettings settings) {
        return "member " + settings.name() + " ready to serve client requests at ";
    }

    private void printReady(ServerSettings settings) {
        out.println(readyPrefix(settings) + settings.client().listenUrls().get(0) + ", data in " + settings.dataDir());
    }

    /** A different member count or base port would start a different cluster on the same data. */
    private void verifySameCluster(Path directory) {
        Path file = directory.resolve(CLUSTER_FILE);
        try {
            String kept = Files.exists(file) ? Files.readString(file).strip() : options.identity();
            if (!kept.equals(options.identity())) {
                String flags = options.pair() || kept.endsWith("--pair")
                        ? "--members, --pair and --base-port"
                        : "--members and --base-port";
                throw StartupException.refused(directory + " holds another cluster: " + kept
                        + "; start it with the same " + flags + ", or choose another --data-dir");
            }
        } catch (IOException e) {
            throw StartupException.refused("cannot read " + file + ": " + e.getMessage());
        }
    }

    private void writeCluster(Path directory) {
        write(directory, CLUSTER_FILE, options.identity());
    }

    private static void write(Path directory, String name, String line) {
        try {
            Files.writeString(directory.resolve(name), line + "\n");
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
