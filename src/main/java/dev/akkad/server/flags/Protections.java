package dev.akkad.server.flags;

import dev.akkad.input.Suggestions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The flags that keep somebody out. Any other setting may be ignored with a warning, but none of these. */
public final class Protections {
    private static final List<String> NAMES = Stream.concat(
                    Flags.sections().stream()
                            .filter(section -> section.title().equals("Security")
                                    || section.title().equals("Auth"))
                            .flatMap(section -> section.flags().stream())
                            .map(Flag::name),
                    Stream.of("audit-log", "client-limits", "autopilot-secret-file"))
            .toList();

    /** Anything is close to a shorter name, such as the variables that Kubernetes sets for a Service "etcd". */
    private static final int MISSPELLING_LENGTH_MIN = 9;

    private Protections() {}

    /** The protection that this unknown name, in lower case, was probably meant to be. */
    static Optional<String> meantBy(String unknown) {
        String name = unknown.replace('_', '-');
        return NAMES.stream()
                .filter(known -> known.length() >= MISSPELLING_LENGTH_MIN && isMisspelling(name, known))
                .findFirst();
    }

    private static boolean isMisspelling(String name, String known) {
        return name.replace("-", "").equals(known.replace("-", "")) || Suggestions.distance(name, known) <= 1;
    }

    /** @throws StartupException if a flag or variable asks for a protection that the file, which replaces it, lacks */
    public static void requireInFile(CommandLine commandLine, Map<String, String> environment, FlagValues file) {
        for (String name : NAMES) {
            String variable = Flag.variable(name);
            Optional<String> ofVariable =
                    Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty());
            commandLine.values().given(name).ifPresent(value -> require(file, name, value, "--" + name));
            ofVariable.ifPresent(value -> require(file, name, value, variable));
        }
    }

    private static void require(FlagValues file, String name, String value, String source) {
        if (!agrees(file, name, value)) {
            throw StartupException.settings(source + " would be ignored, because " + file.text(Flags.CONFIG_FILE)
                    + " replaces all flags and variables; move it into that file, or remove it");
        }
    }

    private static boolean agrees(FlagValues file, String name, String value) {
        try {
            return Flags.named(name).isBool()
                    ? FlagKind.parseBool(value) == file.bool(name)
                    : value.equals(file.text(name));
        } catch (IllegalArgumentException notBoolean) {
            return false;
        }
    }
}
