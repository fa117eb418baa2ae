package dev.akkad.tools.session;

import dev.akkad.base.Shell;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.parser.Environment;
import dev.akkad.tools.parser.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes advice as whole commands, quoted for a shell, with this call's credentials but never with a secret. The
 * endpoints go into their variable, since the flag is refused where that is exported.
 */
public final class AdviceCommands {
    private static final List<String> TLS = List.of("cacert", "cert", "key", "insecure-transport");
    private static final List<String> LOGIN = List.of("user", "password-file");
    private static final List<String> OTHERS =
            List.of("auth-jwt-token-file", "insecure-skip-tls-verify", "dial-timeout", "command-timeout");

    private final Session session;

    public AdviceCommands(Session session) {
        this.session = session;
    }

    /** For this call's own endpoints. */
    public List<String> words(List<String> arguments) throws Failure {
        return words(
                session.client().settings().addresses().stream()
                        .map(Address::text)
                        .toList(),
                arguments);
    }

    public List<String> words(List<String> endpoints, List<String> arguments) {
        return words(List.of(), endpoints, arguments, List.of(TLS, LOGIN, OTHERS));
    }

    /** For a command that has the flags of a destination, as this one. */
    public List<String> withDestination(List<String> endpoints, List<String> arguments) {
        List<String> words = words(endpoints, arguments);
        Stream.concat(TLS.stream(), LOGIN.stream())
                .map(flag -> "dest-" + flag)
                .filter(session.flags()::isGiven)
                .forEach(flag -> words.add(flag(flag)));
        return words;
    }

    /** For a command against this one's destination. Its own flags go into variables, which replace exported ones. */
    public List<String> atDestination(List<String> endpoints, List<String> arguments) {
        List<String> variables = new ArrayList<>();
        List<List<String>> shared = new ArrayList<>(List.of(OTHERS));
        for (List<String> group : List.of(TLS, LOGIN)) {
            if (group.stream().anyMatch(flag -> session.flags().isGiven("dest-" + flag))) {
                group.forEach(flag -> variables.add(variable(flag) + "=" + Shell.quote(value("dest-" + flag))));
            } else {
                shared.add(group);
            }
        }
        return words(variables, endpoints, arguments, shared);
    }

    private List<String> words(
            List<String> variables, List<String> endpoints, List<String> arguments, List<List<String>> flags) {
        List<String> words = new ArrayList<>(variables);
        words.add(variable("endpoints") + "=" + Shell.quote(String.join(",", endpoints)));
        words.add("akkadctl");
        arguments.stream().map(Shell::quote).forEach(words::add);
        flags.stream()
                .flatMap(List::stream)
                .filter(this::isOnCommandLine)
                .map(this::flag)
                .forEach(words::add);
        return words;
    }

    private boolean isOnCommandLine(String flag) {
        return session.flags().isGiven(flag)
                && session.environment().getOrDefault(variable(flag), "").isEmpty();
    }

    private static String variable(String flag) {
        return Environment.variable(GlobalFlags.VARIABLES, flag);
    }

    private String flag(String name) {
        return "--" + name + "=" + Shell.quote(value(name));
    }

    private String value(String flag) {
        String value = session.flags().text(flag);
        return flag.endsWith("user") ? value.split(":", 2)[0] : value;
    }
}
