package dev.akkad.it.process;

import dev.akkad.Manual;
import dev.akkad.server.flags.FlagText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One unusual thing about a start, in the words that {@code starts.txt} explains. */
record StartCase(List<String> words) {
    private static final List<String> NUMBERS =
            List.of("0", "1", "-1", "4294967296", "9223372036854775807", "18446744073709551615");
    private static final List<String> DURATIONS = List.of("0", "1ns", "-1ns", "9223372036854775807ns");

    /** Their edge values would use a default port or the working directory. */
    private static final Set<String> ONLY_AS_LISTED =
            Set.of("listen-client-urls", "listen-peer-urls", "data-dir", "enable-distributed-tracing");

    /** The listed cases, and each edge value of each flag. */
    static List<StartCase> all() {
        List<String> lines = new ArrayList<>(Manual.read(Path.of("src/test/resources/server/starts.txt"))
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList());
        for (FlagText flag : FlagText.all()) {
            if (!ONLY_AS_LISTED.contains(flag.name())) {
                edges(flag).forEach(value -> lines.add(flag.name() + "=" + value));
            }
        }
        return lines.stream().map(StartCase::of).toList();
    }

    static StartCase of(String line) {
        return new StartCase(List.of(line.split(" ", -1)));
    }

    private static List<String> edges(FlagText flag) {
        if (flag.isSwitch()) {
            return List.of(String.valueOf(!Boolean.parseBoolean(flag.fallback())));
        }
        if (flag.fallback().matches("\\d+")) {
            return NUMBERS;
        }
        return flag.fallback().matches("\\d+(ms|s|m|h)") ? DURATIONS : List.of("");
    }

    /** Autopilot creates the member later and may replace it, which a member inside the test's JVM cannot follow. */
    boolean needsProcess() {
        return words.contains("process") || words.contains("autopilot=true");
    }

    /** Whether both set the same flag, variable or file. */
    boolean overlaps(StartCase other) {
        return names().stream().anyMatch(other.names()::contains);
    }

    private List<String> names() {
        return words.stream()
                .map(word -> word.split("[=/]", 2)[0].replace("unset:", ""))
                .toList();
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
