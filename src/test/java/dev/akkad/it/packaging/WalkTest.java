package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Manual;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WalkTest {
    private static final List<Path> WITH_OWN_TESTS = Stream.of("helm", "patroni", "store-of-kubernetes")
            .map(name -> Path.of("docs/deploy", name + ".md"))
            .toList();

    @Test
    void everyCommandOfTheOperatorsPagesIsWalked() {
        List<String> walked = Stream.of(Walk.values())
                .flatMap(walk -> walk.steps().stream())
                .map(Guide.Step::script)
                .toList();

        assertThat(Stream.of("deploy", "operate", "repair")
                        .flatMap(group -> Manual.files("docs/" + group, ".md").stream())
                        .filter(page -> !WITH_OWN_TESTS.contains(page))
                        .flatMap(page -> Guide.parse(Manual.read(page).lines().toList()).stream())
                        .map(Guide.Step::script))
                .isNotEmpty()
                .isSubsetOf(walked);
    }
}
