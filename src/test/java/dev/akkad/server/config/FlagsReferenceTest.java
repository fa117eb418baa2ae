package dev.akkad.server.config;

import static dev.akkad.ReferencePage.code;
import static dev.akkad.ReferencePage.prose;
import static dev.akkad.ReferencePage.table;

import dev.akkad.ReferencePage;
import dev.akkad.server.flags.FeatureGate;
import dev.akkad.server.flags.Flag;
import dev.akkad.server.flags.Flags;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reference lists every flag that a member accepts. */
final class FlagsReferenceTest {
    private static final List<String> HEADS = List.of("flag", "variable", "default", "meaning");

    @Test
    void theFlagsWithAnEffectAreCurrent() throws IOException {
        String sections = Flags.sections().stream()
                .map(section -> section(section.title(), section.flags().stream()))
                .collect(Collectors.joining());
        Stream<Flag> others = all().filter(flag ->
                Flags.sections().stream().noneMatch(section -> section.flags().contains(flag)));

        ReferencePage.FLAGS.assertCurrent("flags", sections + section("Other flags", others));
    }

    @Test
    void theFlagsWithoutEffectAreCurrent() throws IOException {
        ReferencePage.FLAGS.assertCurrent("ignored flags", table(HEADS, rows(all(), Flag.Support.IGNORED)));
        ReferencePage.FLAGS.assertCurrent(
                "flags of etcd 2", names(all().filter(flag -> flag.support() == Flag.Support.FORGOTTEN)));
    }

    @Test
    void theOlderSpellingsAreCurrent() throws IOException {
        ReferencePage.FLAGS.assertCurrent("experimental flags", names(all().filter(Flag::experimental)));
    }

    @Test
    void theFeatureGatesAreCurrent() throws IOException {
        Stream<List<String>> rows = FeatureGate.parse("").entrySet().stream()
                .map(gate -> List.of(
                        code(gate.getKey().text()),
                        code(gate.getValue().toString()),
                        gate.getKey().hasEffect() ? "yes" : "no"));

        ReferencePage.FLAGS.assertCurrent("gates", table(List.of("gate", "default", "has an effect"), rows));
    }

    private static Stream<Flag> all() {
        return Flags.bySpellings().values().stream().distinct();
    }

    private static String section(String title, Stream<Flag> flags) {
        return "## " + title + "\n\n" + table(HEADS, rows(flags, Flag.Support.HONOURED));
    }

    private static Stream<List<String>> rows(Stream<Flag> flags, Flag.Support support) {
        return flags.filter(flag -> flag.support() == support)
                .map(flag -> List.of(
                        code("--" + flag.name()),
                        // Images name their release with ETCD_VERSION, so a member ignores it. It refuses ETCD_LAB.
                        List.of("version", "lab").contains(flag.name()) ? "" : code(Flag.variable(flag.name())),
                        code(flag.fallback()),
                        flag.usage().isEmpty() ? "A flag of older releases of etcd." : prose(flag.usage())));
    }

    private static String names(Stream<Flag> flags) {
        return flags.map(flag -> "- " + code("--" + flag.name())).sorted().collect(Collectors.joining("\n"));
    }
}
