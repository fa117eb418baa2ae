package dev.akkad.tools.parser;

import dev.akkad.base.input.GoText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Reads flags from environment variables: {@code ETCDCTL_DIAL_TIMEOUT} for {@code --dial-timeout}. */
public final class Environment {
    private Environment() {}

    public static String variable(String prefix, String flag) {
        return prefix + flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /**
     * Sets the flags that have a variable.
     *
     * @param prefix such as {@code ETCDCTL_}
     * @param others variables with the prefix that are valid but are not flags
     * @return a warning for each unknown variable and each invalid value
     * @throws Failure if a flag is given both on the command line and as a variable
     */
    public static List<String> apply(
            Map<String, String> environment, String prefix, List<Flag> flags, List<String> others, Values values)
            throws Failure {
        Map<String, String> unknown = new TreeMap<>(environment);
        unknown.keySet().removeIf(name -> !name.startsWith(prefix) || others.contains(name));
        List<String> warnings = new ArrayList<>();
        for (Flag flag : flags) {
            String variable = variable(prefix, flag.name());
            unknown.remove(variable);
            String value = environment.getOrDefault(variable, "");
            if (value.isEmpty()) {
                continue;
            }
            if (values.isGiven(flag.name())) {
                throw Failure.error("conflicting environment variable " + GoText.quote(variable)
                        + " is shadowed by corresponding command-line flag"
                        + " (either unset environment variable or disable flag)");
            }
            try {
                Parser.check(flag, value);
            } catch (IllegalArgumentException e) {
                warnings.add("invalid value " + GoText.quote(value) + " for " + variable + ": " + e.getMessage());
                if (flag.kind() != Flag.Kind.BOOL) {
                    continue;
                }
                value = "false"; // as in etcdctl
            }
            values.set(flag, value);
        }
        // Without the value, which may be a password under a misspelt name.
        unknown.keySet().forEach(variable -> warnings.add("unrecognized environment variable " + variable));
        return warnings;
    }
}
