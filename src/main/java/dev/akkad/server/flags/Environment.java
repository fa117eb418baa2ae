package dev.akkad.server.flags;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code ETCD_*} variables: {@code ETCD_LISTEN_CLIENT_URLS} stands for {@code --listen-client-urls}.
 *
 * <p>An empty variable counts as unset. Setting both a variable and its flag is an error; an unknown variable only
 * causes a warning, unless it is a misspelt protection. Its value is never shown: images keep passwords in such
 * variables.
 */
public final class Environment {
    private Environment() {}

    /** Adds what {@code environment} sets to {@code commandLine}; warnings go to {@code warnings}. */
    public static void apply(Map<String, String> environment, CommandLine commandLine, List<String> warnings) {
        Map<String, String> spellingByVariable = new TreeMap<>();
        Flags.bySpellings().keySet().forEach(spelling -> spellingByVariable.put(Flag.variable(spelling), spelling));
        new TreeMap<>(environment).forEach((variable, value) -> {
            if (!variable.startsWith("ETCD_") || value.isEmpty()) {
                return;
            }
            if (variable.equals("ETCD_VERSION")) { // images and playbooks name the release with it
                warnings.add("cannot set special environment variable " + variable);
                return;
            }
            if (commandLine.variables().contains(variable)) {
                throw StartupException.settings("conflicting environment variable " + variable
                        + " is shadowed by corresponding command-line flag"
                        + " (either unset environment variable or disable flag)");
            }
            String spelling = spellingByVariable.get(variable);
            if (spelling == null) {
                Protections.requireSpelt(variable, value);
                warnings.add("unrecognized environment variable " + variable);
            } else {
                set(commandLine.values(), spelling, variable, value, warnings);
            }
        });
    }

    private static void set(FlagValues values, String spelling, String variable, String value, List<String> warnings) {
        try {
            values.set(Flags.named(spelling), value);
        } catch (IllegalArgumentException e) {
            if (!Flags.toleratesInvalid(spelling)) {
                throw StartupException.settings(
                        "invalid value \"" + value + "\" for " + variable + ": " + e.getMessage());
            }
            warnings.add("the invalid value of " + variable + " is ignored");
        }
    }
}
