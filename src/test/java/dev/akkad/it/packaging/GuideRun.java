package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.akkad.Judges;
import dev.akkad.Ports;
import dev.akkad.it.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs the blocks of a page, or of a part of one, in one bash session, and compares what they print. */
final class GuideRun {
    private static final Duration BLOCK_LIMIT = Duration.ofMinutes(3);
    private static final List<String> PORTS = Stream.of("2379", "2380", "2479", "2579", "2580")
            .flatMap(port -> Stream.of(port, "2" + port, "3" + port))
            .toList();

    private final String page;
    private final Path directory;
    private final Program program = Program.underTest();

    private GuideRun(String page, Path directory) {
        this.page = page;
        this.directory = directory;
    }

    /**
     * @param page named in failure messages
     * @param lines the lines to run, with all others blank
     */
    static void run(String page, List<String> lines, Path directory) throws IOException {
        new GuideRun(page, directory).run(Guide.parse(withFreePorts(lines)));
    }

    private void run(List<Guide.Step> steps) throws IOException {
        assertThat(steps).as("the commands of %s", page).isNotEmpty();
        Map<String, String> environment = new HashMap<>(program.environment());
        environment.put("TMPDIR", directory.toString());
        // The pages show an ordinary user's output. Root gets more advice on a machine that has had the package.
        environment.merge("AKKAD_JAVA_OPTS", "-Duser.name=reader", (options, user) -> options + " " + user);
        link("bin/akkad", program.executable());
        link("bin/akkadctl", Program.CHECKOUT.resolve("bin/akkadctl"));
        link("bin/akkadutl", Program.CHECKOUT.resolve("bin/akkadutl"));
        link(".cache/tools/bin/etcd", Judges.etcd());
        link(".cache/tools/bin/etcdutl", Judges.etcdutl());
        link(".cache/tools/bin/openssl", Judges.openssl());
        link(".cache/tools/bin/curl", Judges.curl());

        try (BashSession session = new BashSession(directory, environment)) {
            for (Guide.Step step : steps) {
                run(session, step);
            }
        }
    }

    private void run(BashSession session, Guide.Step step) {
        BashSession.Output output;
        try {
            output = session.run(step.script(), BLOCK_LIMIT);
        } catch (AssertionError e) {
            throw new AssertionError("%s:%d %s%n%s".formatted(page, step.line(), e.getMessage(), step.script()), e);
        }
        List<String> expected = step.expected().stream()
                .map(line -> line.replace(Program.AKKAD.version(), program.version()))
                .toList();
        if (!expected.isEmpty() && !Guide.matches(expected, output.stdout())) {
            fail(
                    "%s:%d%n%s%nshould print%n%s%nbut printed%n%s%nand on stderr%n%s",
                    page, step.line(), step.script(), String.join("\n", expected), output.stdout(), output.stderr());
        }
    }

    /** Replaces the page's ports, so that it can run beside other programs and other runs of itself. */
    private static List<String> withFreePorts(List<String> page) {
        List<Integer> free = Ports.free(PORTS.size());
        return page.stream()
                .map(line -> {
                    String replaced = line;
                    for (int i = 0; i < PORTS.size(); i++) {
                        replaced = replaced.replaceAll("\\b" + PORTS.get(i) + "\\b", "<" + i + ">");
                    }
                    for (int i = 0; i < PORTS.size(); i++) {
                        replaced = replaced.replace("<" + i + ">", Integer.toString(free.get(i)));
                    }
                    return replaced;
                })
                .toList();
    }

    /** A script instead of a link: programs find their home from where they are called. */
    private void link(String name, Path program) throws IOException {
        Path script = directory.resolve(name);
        Files.createDirectories(script.getParent());
        Files.writeString(script, "#!/bin/sh\nexec '%s' \"$@\"\n".formatted(program));
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
