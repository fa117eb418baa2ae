package dev.akkad.it.cluster;

import dev.akkad.member.PortDecorator;
import dev.akkad.server.ActorMember;
import dev.akkad.server.Server;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.LogMarkers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member in this JVM. Its first thread does what the main thread of a process does, but halts only this member. */
final class JvmRun implements MemberRun {
    private static final Logger LOG = LoggerFactory.getLogger(JvmRun.class);
    /** As a shell reports SIGKILL. */
    private static final int KILLED = 128 + 9;
    /** Longer than a process waits, because the machine may be busy. */
    private static final long STOP_SECONDS_MAX = 20;

    private final CompletableFuture<Integer> terminated = new CompletableFuture<>();
    private final CompletableFuture<Integer> halted = new CompletableFuture<>();
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();
    private final PortDecorator ports;
    private final MemberThreads threads;
    private volatile @Nullable ActorMember server;

    private JvmRun(String name, PortDecorator ports, Path log) {
        this.ports = ports;
        threads = new MemberThreads(name, log, halted);
    }

    static JvmRun start(
            String name, List<String> flags, Map<String, String> environment, PortDecorator ports, Path log) {
        JvmRun run = new JvmRun(name, ports, log);
        LogRouting.memberStarts();
        Thread main = new Thread(run.threads, () -> run.main(flags, environment), name + "-main");
        main.setDaemon(true);
        main.start();
        return run;
    }

    private void main(List<String> flags, Map<String, String> environment) {
        try {
            exit.complete(exitCodeOf(flags, environment));
        } catch (Exception | Error e) {
            exit.completeExceptionally(e);
        }
    }

    private int exitCodeOf(List<String> flags, Map<String, String> environment) throws Exception {
        try {
            return serve(ServerSettings.of(flags, environment));
        } catch (StartupException e) {
            LOG.atError()
                    .addMarker(LogMarkers.FATAL)
                    .addKeyValue("error", e.text())
                    .log("cannot start");
            return e.exitCode();
        } finally {
            server = null;
            threads.closeLog();
            LogRouting.memberEnded();
        }
    }

    private int serve(ServerSettings settings) throws Exception {
        new Server(this::create).start(List.of(settings));
        ActorMember member = server();
        ServerParts parts = new ServerParts(member);
        CompletableFuture<Integer> ended = member.termination().toCompletableFuture();
        int code = (Integer) CompletableFuture.anyOf(halted, ended, terminated).get();
        if (!halted.isDone() && code != ExitCode.INTERNAL) {
            member.stop();
            parts.released()
                    .copy()
                    .completeOnTimeout(false, STOP_SECONDS_MAX, TimeUnit.SECONDS)
                    .get();
        }
        threads.closeLog();
        if (!parts.released().isDone()) {
            parts.halt(settings.dataDir());
        }
        ended.complete(code); // a pilot keeps its thread until then
        return halted.getNow(code);
    }

    private ActorMember create(ServerSettings settings) {
        server = ports.equals(PortDecorator.NONE) ? ActorMember.start(settings) : ActorMember.start(settings, ports);
        return server();
    }

    /** Only once it is ready. */
    ActorMember server() {
        return Objects.requireNonNull(server, "the member does not run");
    }

    @Override
    public boolean isAlive() {
        return !exit.isDone();
    }

    @Override
    public void terminate() {
        terminated.complete(ExitCode.STOPPED);
    }

    @Override
    public void kill() {
        halted.complete(KILLED);
    }

    @Override
    public boolean ends(Duration limit) {
        try {
            exit.get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(threads.getName() + " could not start or stop", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public int exitCode() {
        return exit.join();
    }
}
