package dev.akkad.server;

import dev.akkad.member.join.Joiner;
import dev.akkad.member.meter.AutopilotLog;
import dev.akkad.member.remote.ClusterNode;
import dev.akkad.member.system.FreshThread;
import dev.akkad.server.config.EtcdUrl;
import dev.akkad.server.config.ExitCode;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.StartupException;
import dev.akkad.server.log.ExitLog;
import dev.akkad.store.DataDir;
import dev.akkad.store.RebuildFiles;
import dev.akkad.store.level.DamagedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A member with {@code --autopilot}. Its thread gets an identity if there are no usable data, runs the member, and
 * begins again if that finds its data damaged.
 */
final class PilotedMember implements RunningMember {
    private static final long STOP_SECONDS_MAX = 20;

    private final ServerSettings settings;
    private final MemberFactory factory;
    private final RebuildFiles files;
    private final AutopilotLog log = new AutopilotLog();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Optional<EtcdUrl>> page = new CompletableFuture<>();
    private final CompletableFuture<Integer> termination = new CompletableFuture<>();
    private volatile Optional<RunningMember> current = Optional.empty();

    private PilotedMember(ServerSettings settings, MemberFactory factory) {
        this.settings = settings;
        this.factory = factory;
        this.files = new RebuildFiles(settings.dataDir());
    }

    static RunningMember start(ServerSettings settings, MemberFactory factory) {
        PilotedMember member = new PilotedMember(settings, factory);
        var unused = member.termination.completeAsync(member::run, new FreshThread("akkad-autopilot"));
        return member;
    }

    /** @return the exit code */
    private int run() {
        try {

            OptionalInt exitCode = OptionalInt.empty();
            while (exitCode.isEmpty()) {
                exitCode = runOnce();
            }
            return exitCode.getAsInt();
        } catch (IOException e) {
            return refuse(StartupException.directory(e));
        } catch (StartupException e) {
            return refuse(e);
        }
    }

    private static int refuse(StartupException refusal) {
        LoggingEventBuilder line = ExitLog.fatal().addKeyValue("error", refusal.text());
        Remedies.of(refusal.text(), Remedies.user())
                .map(text -> line.addKeyValue("remedy", text))
                .orElse(line)
                .log("cannot start");
        return refusal.exitCode();
    }

    /** @return empty if the data are marked as damaged now */
    private OptionalInt runOnce() throws IOException {
        RunningMember member;
        try {
            boolean hasData = !files.isMarked() && !Server.isFresh(settings) && DataDir.hasLog(settings.dataDir());
            Optional<Joiner.Decision> decision =
                    hasData ? Optional.empty() : new Enrolment(settings, files, log, stopped).run();
            if (stopped.isDone()) {
                return OptionalInt.of(ExitCode.STOPPED);
            }
            member = factory.start(settings);
            if (decision.orElse(null) instanceof Joiner.Found found) {
                member.founded(found);
            }
        } catch (StartupException e) {
            if (e.exitCode() != ExitCode.DISK) {
                throw e;
            }
            markDamaged(e.text());
            return OptionalInt.empty();
        }
        return await(member);
    }

    private OptionalInt await(RunningMember member) throws IOException {
        current = Optional.of(member);
        CompletableFuture<Integer> ended = member.termination().toCompletableFuture();
        CompletableFuture<String> damage = member.damage().toCompletableFuture();
        CompletableFuture<Boolean> serves =
                member.ready().handle((none, failure) -> failure == null).toCompletableFuture();
        if (stopped.isDone()) {
            member.stop();
        }
        member.page().thenAccept(page::complete);

        CompletableFuture.anyOf(ended, damage, serves).join();
        if (serves.getNow(false)) {
            files.deleteNote();
            ready.complete(null);
        }
        CompletableFuture.anyOf(ended, damage).join();
        if (!damage.isDone()) {
            return OptionalInt.of(ended.join());
        }
        markDamaged(damage.join());
        member.stop();
        // If it does not let go of its files and ports, the next process goes on from the marker.
        int exitCode = ended.copy()
                .completeOnTimeout(ExitCode.DISK, STOP_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
        current = Optional.empty();
        return exitCode == ExitCode.STOPPED ? OptionalInt.empty() : OptionalInt.of(exitCode);
    }

    /** @throws DamagedException if the member cannot be rebuilt */
    private void markDamaged(String reason) throws IOException {

        if (Joining.others(settings).isEmpty()
                || settings.reconfiguration().alone()
                || !DataDir.isFounded(settings.dataDir())) {
            throw new DamagedException(reason);
        }
        files.mark(reason);
        log.step(System.currentTimeMillis(), "repair", "this member must be rebuilt: " + reason);
    }

    /** 0 until it has one. */
    @Override
    public long memberId() {
        return current.map(RunningMember::memberId).orElse(0L);
    }

    @Override
    public CompletionStage<Void> ready() {
        return ready;
    }

    @Override
    public CompletionStage<Optional<EtcdUrl>> page() {
        return page;
    }

    @Override
    public List<ClusterNode> cluster() {
        return current.map(RunningMember::cluster).orElse(List.of());
    }

    @Override
    public void reloadCertificates() {
        current.ifPresent(RunningMember::reloadCertificates);
    }

    @Override
    public CompletionStage<Integer> termination() {
        return termination;
    }

    @Override
    public void stop() {
        stopped.complete(null);
        current.ifPresent(RunningMember::stop);
    }
}
