package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Quiet;
import dev.akkad.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Dstories.rewrite=true} records the stories anew. */
@Slow
@ExtendWith(Quiet.class)
final class StoryTest {
    private static final Path SHIPPED = Path.of("src/main/resources/dev/akkad/api/console/stories");

    /** Not line by line: any change to a member moves the messages, and may change who wins. */
    @ParameterizedTest
    @EnumSource
    void theMembersStillPlayWhatThePageTells(Story story) throws IOException {
        List<String> played = story.play();
        Path file = SHIPPED.resolve(story.fileName());
        if (Boolean.getBoolean("stories.rewrite")) {
            Files.write(file, played);
        }

        assertThat(captions(Files.readAllLines(file)))
                .isEqualTo(captions(played))
                .hasSizeGreaterThan(4);
    }

    private static List<String> captions(List<String> trace) {
        return trace.stream()
                .filter(line -> line.contains("\"what\":\"note\""))
                .map(line -> line.replaceAll("\\d+", ""))
                .toList();
    }
}
