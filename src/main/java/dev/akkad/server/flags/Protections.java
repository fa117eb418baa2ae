package dev.akkad.server.flags;

import dev.akkad.base.input.Suggestions;
import java.util.List;
import java.util.Locale;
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

    /** @throws StartupException if the variable is unknown, and was probably meant to be a protection */
    static void requireSpelt(String variable, String value) {
        if (!variable.startsWith("ETCD_") || value.isEmpty()) {
            return;
        }
        String name =
                variable.substring("ETCD_".length()).toLowerCase(Locale.ROOT).replace('_', '-');
        Optional<String> meant = Flags.find(name).isPresent() ? Optional.empty() : meantBy(name);
        if (meant.isPresent()) {
            throw StartupException.settings("unrecognized environment variable " + variable
                    + " among the security settings; did you mean " + Flag.variable(meant.get()) + "?");
        }
    }

    private static boolean isMisspelling(String name, String known) {
        return name.replace("-", "").equals(known.replace("-", "")) || Suggestions.distance(name, known) <= 1;
    }

    /** @throws StartupException if a flag or variable asks for a protection that the file, which replaces it, lacks */
    public static void requireInFile(CommandLine commandLine, Map<String, String> environment, FlagValues file) {
        environment.forEach(Protections::requireSpelt);
        for (String name : NAMES) {
            String variable = Flag.variable(name);
            Optional<String> ofVariable =
                    Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty());
            commandLine.values().given(name).ifPresent(value -> require(file, name, value, "--" + name));
            ofVariable.ifPresent(value -> require(file, name, value, variable));
        }
    }

    private static void require(FlagValues file, String name, String value, String source) {
        // A default asks for nothing, except for the one flag that takes a protection away.
        boolean isIdle = agrees(new FlagValues(), name, value) && !name.equals("peer-skip-client-san-verification");
        if (!isIdle && !agrees(file, name, value)) {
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
