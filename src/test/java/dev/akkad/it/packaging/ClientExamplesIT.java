package dev.akkad.it.packaging;

import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the pages that contain programs in Go, Java and Python: see {@link Guide}. */
@Timeout(value = 900, unit = TimeUnit.SECONDS)
@SharesTheMachine
@Group.Clients
final class ClientExamplesIT {
    /** Stands in for the reader, who installs the libraries. Go's settings reuse what building etcd has cached. */
    private static final String LIBRARIES = """
            go() { cp "$modules"/go.{mod,sum} . && CGO_ENABLED=0 GOFLAGS=-trimpath GOWORK=off command go "$@"; }
            java() { "$jdk/bin/java" -XX:TieredStopAtLevel=1 -cp "$jars" "$@"; }
            python3() { "$python" "$@"; }
            """;

    /** The production cluster, on this machine. {@link GuideRun} replaces the ports, but knows none for a console. */
    private static final String PRODUCTION = """
            ```sh
            export PATH=$PWD/bin:$PATH
            akkadutl init prod n1=127.0.0.1:2379:2380 n2=127.0.0.1:22379:22380 n3=127.0.0.1:32379:32380 &&
              sed -i /page-url/d prod/n?/akkad.yml &&
              for n in n1 n2 n3; do akkad --config-file prod/$n/akkad.yml 2>$n.log & done &&
              (. prod/admin/env && until akkadctl auth status; do sleep 0.2; done)
            ```
            ```text
            ...
            Authentication Status: true
            ...
            ```
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"docs/start/connecting.md", "docs/develop/locks-and-elections.md"})
    void theExamplesWork(String page) throws IOException {
        String places = "modules='%s/src/test/go' jdk='%s' jars='%s' python='%s'\n"
                .formatted(Program.CHECKOUT, System.getProperty("java.home"), jars(), Judges.python());
        Files.writeString(directory.resolve("libraries.sh"), places + LIBRARIES);
        List<String> lines = new ArrayList<>(Files.readAllLines(Program.CHECKOUT.resolve(page)));
        lines.set(0, "<!-- run: . ./libraries.sh -->"); // in place of the title, so that line numbers hold
        if (Judges.isEtcd35()) { // which is the judge on a machine without Go
            blankSectionsAboutGo(lines);
        }

        GuideRun.run(page, lines, directory);
    }

    /** No PostgreSQL runs: two nodes use the page's settings for all that Patroni does with its store. */
    @Test
    void patroniWorksOnAProductionCluster() throws IOException {
        String page = "docs/deploy/patroni.md";
        String text = Files.readString(Program.CHECKOUT.resolve(page))
                .replace("10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379", "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379");
        String walk = """
                %1$s
                <!-- run: patronictl() { '%2$s' -c 'from patroni.ctl import ctl; ctl()' "$@"; } -->
                %3$s
                <!-- run: '%2$s' '%4$s/src/test/python/patroni_session.py' patroni.yml -->
                ```text
                ...
                all held
                ```
                """.formatted(PRODUCTION, Judges.python(), text, Program.CHECKOUT);

        GuideRun.run(page, walk.lines().toList(), directory);
    }

    /** Without Logback, which would log to the standard output. */
    private static String jars() {
        return Stream.of(System.getProperty("java.class.path").split(":", -1))
                .filter(entry -> entry.endsWith(".jar") && !entry.contains("logback"))
                .filter(entry -> !Path.of(entry).startsWith(Program.CHECKOUT.resolve("target")))
                .collect(Collectors.joining(":"));
    }

    private static void blankSectionsAboutGo(List<String> lines) {
        boolean isAboutGo = false;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith("##")) {
                isAboutGo = lines.get(i).matches(".*\\bGo\\b.*");
            }
            if (isAboutGo) {
                lines.set(i, "");
            }
        }
    }
}
