package dev.akkad.server;

import dev.akkad.base.input.FileText;
import dev.akkad.server.config.DiscoveryService;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.config.SettingsReader;
import dev.akkad.server.config.Version;
import dev.akkad.server.flags.CommandLine;
import dev.akkad.server.flags.ExitCode;
import dev.akkad.server.flags.Help;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.ExitLog;
import dev.akkad.server.log.JsonLine;
import dev.akkad.server.log.Logging;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** The programs that run members: a single one with etcd's flags, or {@code local}. */
public final class Launcher {
    private final Stopper stopper;
    private final MemberFactory factory;
    private final DiscoveryService discovery;
    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    public Launcher(
            Stopper stopper,
            MemberFactory factory,
            DiscoveryService discovery,
            Map<String, String> environment,
            PrintStream out,
            PrintStream err) {
        this.stopper = stopper;
        this.discovery = discovery;
        this.factory = factory;
        this.environment = environment;
        this.out = out;
        this.err = err;
    }

    /** Runs one member until it ends; returns the exit code. */
    public int member(List<String> arguments, Hangup hangup) throws InterruptedException {
        return exitCodeOf(() -> runMember(arguments, hangup));
    }

    private int runMember(List<String> arguments, Hangup hangup) throws InterruptedException {
        CommandLine commandLine = CommandLine.parse(arguments);
        if (commandLine.help()) {
            out.print(Help.text());
            return ExitCode.STOPPED;
        }
        if (commandLine.values().bool("version")) {
            out.print(Version.text());
            return ExitCode.STOPPED;
        }
        ServerSettings settings = SettingsReader.read(commandLine, environment, discovery);
        Logging.apply(settings.log());
        var unused = WitnessHook.open(settings); // a bad file must be refused before autopilot joins a cluster
        hangup.add(() -> LogLevelReload.run(settings));
        ServiceManager manager = ServiceManager.of(environment);
        stopper.beforehand(manager::stopping);
        List<RunningMember> members = new Server(factory).start(List.of(settings));
        members.forEach(stopper::add);
        hangup.add(() -> members.forEach(RunningMember::reloadCertificates));
        hangup.logIfUnhandled();
        manager.readyWith(members);
        return stopper.awaitEnd();
    }

    /** Runs a cluster on loopback until it ends; returns the exit code. */
    public int local(List<String> arguments, Trainer trainer) throws InterruptedException {
        return exitCodeOf(() -> runLocal(arguments, trainer));
    }

    private int runLocal(List<String> arguments, Trainer trainer) throws InterruptedException {
        return new LocalProgram(factory, LocalOptions.parse(arguments), out).run(stopper, trainer);
    }

    private int exitCodeOf(Callable<Integer> program) throws InterruptedException {
        try {
            return program.call();
        } catch (StartupException e) {
            return refuse(e);
        } catch (UncheckedIOException e) {
            return refuse(StartupException.refused(FileText.of(e)));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | Error e) {
            // Scala code throws checked exceptions without declaring them.
            return fail(e);
        }
    }

    /** Prints plain text at a terminal and for a flag syntax error, as Go does, otherwise a JSON log line. */
    private int refuse(StartupException refusal) {
        if (refusal.isPlain()) {
            err.println(refusal.text());
        } else if (Boolean.getBoolean("akkad.terminal")) {
            err.println("akkad: cannot start: " + refusal.text());
            Remedies.of(refusal.text(), Remedies.user()).ifPresent(err::println);
        } else {
            String caller = JsonLine.caller(Launcher.class.getName());
            JsonLine line = new JsonLine("fatal", Instant.now(), caller, "cannot start").field("error", refusal.text());
            Remedies.of(refusal.text(), Remedies.user()).ifPresent(text -> line.field("remedy", text));
            err.println(line.end());
        }
        Logging.copyToFiles("cannot start", refusal.text());
        return refusal.exitCode();
    }

    private static int fail(Throwable failure) {
        ExitLog.fatal().setCause(failure).log("unexpected failure, cannot start");
        return ExitCode.INTERNAL;
    }
}
