package dev.akkad.bench.kube;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.bench.BenchException;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The programs of one release of Kubernetes. */
public final class Programs {
    static final String KUBEADM = "kubeadm";
    static final String API_SERVER = "kube-apiserver";
    static final String CONTROLLER_MANAGER = "kube-controller-manager";
    static final String SCHEDULER = "kube-scheduler";

    private final Path directory;
    private final Launcher launcher;

    /** Starts a process, and sees to it that the process does not outlive this JVM. */
    public interface Launcher {
        Process start(ProcessBuilder builder) throws IOException, InterruptedException;
    }

    private Programs(Path directory, Launcher launcher) {
        this.directory = directory;
        this.launcher = launcher;
    }

    /** Finds the programs in a directory, or in its {@code bin}. */
    public static Programs in(Path directory, Launcher launcher) throws BenchException {
        Path bin = directory.resolve("bin");
        Path found = Files.exists(bin.resolve(API_SERVER)) ? bin : directory;
        for (String name : List.of(API_SERVER, CONTROLLER_MANAGER, SCHEDULER, KUBEADM)) {
            if (!Files.isExecutable(found.resolve(name))) {
                throw new BenchException(
                        "no program at " + found.resolve(name) + " (conda-forge's kubernetes-server has it)");
            }
        }
        return new Programs(found.toAbsolutePath(), launcher);
    }

    Process start(String name, List<String> arguments, Path log) throws IOException, InterruptedException {
        return launcher.start(command(name, arguments).redirectOutput(Redirect.appendTo(log.toFile())));
    }

    /** Runs kubeadm to its end, and returns its output. */
    String kubeadm(String... arguments) throws IOException, InterruptedException {
        Process process = launcher.start(command(KUBEADM, List.of(arguments)));
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new BenchException("kubeadm has failed: " + output);
        }
        return output;
    }

    private ProcessBuilder command(String name, List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(directory.resolve(name).toString()).redirectErrorStream(true);
        builder.command().addAll(arguments);
        // These would lead to the user's own cluster.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("KUBE"));
        return builder;
    }
}
