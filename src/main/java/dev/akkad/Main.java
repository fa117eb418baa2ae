package dev.akkad;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.input.NameCache;
import dev.akkad.base.input.ProcessName;
import dev.akkad.base.input.Typed;
import dev.akkad.base.tls.HandshakeLimits;
import dev.akkad.base.tls.TlsContext;
import dev.akkad.server.ActorMember;
import dev.akkad.server.Hangup;
import dev.akkad.server.HeapSizing;
import dev.akkad.server.Launcher;
import dev.akkad.server.Stopper;
import dev.akkad.server.log.LogProvider;
import dev.akkad.tools.cli.DiscoveryClient;
import dev.akkad.tools.cli.HelpProgram;
import dev.akkad.tools.cli.LabProgram;
import dev.akkad.tools.cli.SeparatePrograms;
import dev.akkad.tools.cli.SnapshotProgram;
import dev.akkad.tools.training.member.TrainingRun;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;

/** The jar's entry point. The first argument selects the program; the default is a cluster member. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws InterruptedException {
        ProcessName.adopt();
        LogProvider.install();
        HandshakeLimits.applyToProcess();
        List<String> all = Typed.arguments(arguments);
        String program = all.isEmpty() ? "" : all.get(0);
        List<String> rest = all.subList(Math.min(1, all.size()), all.size());
        if (program.equals("bench")) {
            System.exit(SeparatePrograms.BENCH.run(rest, writer(System.out), writer(System.err)));
        }
        if (program.equals("snapshot")) {
            System.exit(SnapshotProgram.run(rest, writer(System.out), writer(System.err)));
        }
        if (program.equals("sim")) {
            System.exit(SeparatePrograms.SIM.run(rest, writer(System.out), writer(System.err)));
        }
        if (program.equals("lab")) {
            System.exit(LabProgram.run(rest, writer(System.out), writer(System.err)));
        }
        if (isGuide(program, all)) {
            System.exit(HelpProgram.run(all));
        }
        if (program.equals("local") && all.stream().anyMatch(List.of("-h", "-help", "--help")::contains)) {
            System.exit(HelpProgram.run(List.of("help", "local")));
        }
        Stopper stopper = Stopper.install();
        Hangup hangup = new Hangup();
        if (!program.equals("local")) { // which ends with its terminal
            hangup.install();
        }
        TlsContext.configureProcess();
        NameCache.shorten();
        HeapSizing.start();
        Launcher launcher = new Launcher(
                stopper, ActorMember::start, DiscoveryClient::join, Typed.environment(), System.out, System.err);
        if (program.equals("help")) {
            Stopper.end(launcher.member(List.of("--help"), hangup));
        }
        Stopper.end(program.equals("local") ? launcher.local(rest, TrainingRun::train) : launcher.member(all, hangup));
    }

    private static boolean isGuide(String program, List<String> all) {
        boolean isHelp = program.equals("help") && all.size() > 1;
        return isHelp || program.equals("completion") || HelpProgram.isMistyped(program);
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(stream, true, UTF_8);
    }
}
