package dev.akkad.server.flags;

import dev.akkad.base.input.TypedPaths;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the paths in a configuration file independent of the working directory, so that its folder can be moved. */
record RelativePaths(Path file, FlagValues values) {
    private static final Pattern PATH_FLAG =
            Pattern.compile(".*-(file|dir)|audit-log|client-limits|discovery-(cert|key|cacert)");
    private static final Pattern TOKEN_KEY = Pattern.compile("(?<=,(?:pub|priv)-key=)[^,]+");
    private static final Set<String> STREAMS = Set.of("default", "stdout", "stderr", "systemd/journal");

    void resolve() {
        values.set(Flags.named("data-dir"), values.given("data-dir").orElse(values.text("name") + ".etcd"));
        for (String name : List.copyOf(values.names())) {
            if (Flags.named(name).kind() == FlagKind.TEXT) {
                values.given(name)
                        .flatMap(text -> resolved(name, text))
                        .ifPresent(text -> values.set(Flags.named(name), text));
            }
        }
    }

    private Optional<String> resolved(String name, String text) {
        return switch (name) {
            case "auth-token" ->
                Optional.of(TOKEN_KEY.matcher(text).replaceAll(key -> Matcher.quoteReplacement(beside(key.group()))));
            case "log-outputs" ->
                Optional.of(values.list(name).stream()
                        .map(output -> STREAMS.contains(output) ? output : beside(output))
                        .collect(Collectors.joining(",")));
            default -> PATH_FLAG.matcher(name).matches() ? Optional.of(beside(text)) : Optional.empty();
        };
    }

    private String beside(String path) {
        return file.resolveSibling(TypedPaths.of(path)).toString();
    }
}
