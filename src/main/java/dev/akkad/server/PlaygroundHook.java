package dev.akkad.server;

import dev.akkad.api.console.playground.ChildProcess;
import dev.akkad.api.console.playground.PlaygroundServer;
import dev.akkad.api.console.playground.Target;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The server's only link to the playground: serves it for {@code akkad local --lab}, and runs its child processes. */
final class PlaygroundHook {
    /** Java exits with these after SIGINT and SIGTERM, until the member has installed its {@link Stopper}. */
    private static final Set<Integer> STOPPED_EARLY = Set.of(130, 143);

    /** JVM options that a child cannot share: the parent has the terminal and those ports. */
    private static final List<String> NOT_INHERITED =
            List.of("-Dakkad.terminal", "-agentlib:jdwp", "-Dcom.sun.management.jmxremote");

    private final LocalOptions options;
    private final List<ServerSettings> members;
    private final PrintStream out;
    private final List<Child> children = new ArrayList<>();
    private final CompletableFuture<Integer> failedStart = new CompletableFuture<>();
    private volatile boolean isStopping;

    PlaygroundHook(LocalOptions options, List<ServerSettings> members, PrintStream out) {
        this.options = options;
        this.members = members;
        this.out = out;
    }

    /** Gives each member a process of its own. Call it before {@link #serve}. */
    void addChildren(Path directory, ProcessBuilder.Redirect log) {
        for (int i = 0; i < members.size(); i++) {
            children.add(new Child(
                    members.get(i), command(options.ofChild(i, directory)).redirectError(log)));
        }
    }

    /** The result completes when all of them have been ready. */
    CompletableFuture<Void> startChildren(Stopper stopper) {
        stopper.addChildren(this::stopChildren, ChildProcess.STOP_MAX);
        try {
            for (Child child : children) {
                child.process.start();
            }
        } catch (IOException e) {
            throw StartupException.refused("cannot start a member's process: " + e.getMessage());
        }
        return CompletableFuture.allOf(
                children.stream().map(child -> child.ready).toArray(CompletableFuture<?>[]::new));
    }

    /** This JVM again. Going through the launcher could start a build. */
    private static ProcessBuilder command(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> NOT_INHERITED.stream().noneMatch(option::startsWith))
                .forEach(command::add);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "dev.akkad.Main", "local"));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        // Their options are among those above.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return builder;
    }

    /** Returns the highest of their exit codes. */
    private int stopChildren() {
        isStopping = true;
        List<CompletableFuture<Integer>> exits =
                children.stream().map(child -> child.process.close()).toList();
        return exits.stream()
                .map(CompletableFuture::join)
                .filter(code -> !STOPPED_EARLY.contains(code))
                .reduce(ExitCode.STOPPED, Math::max);
    }

    /** Waits until a member fails before it was ever ready, and returns its exit code. Later exits end nothing. */
    int awaitFailedStart() {
        return failedStart.join();
    }

    /** Prints the addresses of the labs and of the playground, and returns the latter. */
    String serve() {
        List<Target> targets = new ArrayList<>();
        for (int i = 0; i < members.size(); i++) {
            ServerSettings member = members.get(i);
            EtcdUrl page = member.client().pageUrl();
            String lab = Objects.requireNonNull(member.lab()).listenUrl().text();
            out.println("lab of " + member.name() + ": " + lab);
            targets.add(new Target(
                    member.name(),
                    member.client().listenUrls().get(0).text(),
                    lab,
                    page == null ? "" : page.text(),
                    children.isEmpty() ? null : children.get(i).process));
        }
        String url =
                new PlaygroundServer(targets, members.get(0).client().hostWhitelist()).listen(options.playgroundPort());
        out.println("playground: " + url);
        return url;
    }

    private final class Child implements ChildProcess.Listener {
        private final ServerSettings settings;
        private final ChildProcess process;
        private final CompletableFuture<Void> ready = new CompletableFuture<>();

        private Child(ServerSettings settings, ProcessBuilder command) {
            this.settings = settings;
            this.process = new ChildProcess(command, this);
        }

        @Override
        public void printed(String line) {
            out.println(line);
            if (line.startsWith(LocalProgram.readyPrefix(settings))) {
                ready.complete(null);
            }
        }

        @Override
        public void exited(int code, boolean wasStopped) {
            if (isStopping) {
                return;
            }
            // The lab and the playground may end a member while it starts.
            boolean isAskedFor = wasStopped || code == ExitCode.STOPPED || code == LabHook.CRASHED;
            if (ready.isDone() || isAskedFor) {
                String ending = code == LabHook.CRASHED ? "has crashed" : "exited with " + code;
                out.println("member " + settings.name() + " " + ending + "; the playground can restart it");
            } else {
                failedStart.complete(code);
            }
        }
    }
}
