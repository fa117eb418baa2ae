package dev.akkad.tools.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.GoText;
import dev.akkad.base.input.Typed;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Session;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Which keys an undo may touch. */
record Scope(ByteString prefix, boolean isExact, String namespace, Pattern match) {
    private static final String REGISTRY = "/registry/";
    private static final ByteString SLASH = ByteString.copyFromUtf8("/");
    private static final int NAMESPACES_NAMED = 10;
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");

    static Scope of(Session session) throws Failure {
        Values flags = session.flags();
        String namespace = flags.text("namespace");
        if (flags.isGiven("namespace") && (!NAMESPACE.matcher(namespace).matches() || flags.isSet("exact"))) {
            throw Failure.arguments("--namespace must be the name of one namespace, and excludes --exact");
        }
        ByteString prefix = ByteString.copyFromUtf8(REGISTRY);
        if (namespace.isEmpty() || !session.words().isEmpty()) {
            session.requireWords(1, "undo command needs one argument as prefix");
            prefix = session.bytes(0);
        }
        if (!namespace.isEmpty() && !prefix.endsWith(SLASH)) {
            prefix = prefix.concat(SLASH);
        }
        try {
            return new Scope(prefix, flags.isSet("exact"), namespace, Pattern.compile(flags.text("match")));
        } catch (PatternSyntaxException e) {
            throw Failure.arguments("--match is not a regular expression: " + e.getDescription());
        }
    }

    boolean contains(ByteString key) {
        return key.startsWith(prefix)
                && (!isExact || key.equals(prefix))
                && (namespace.isEmpty()
                        || namespaceOf(key).filter(namespace::equals).isPresent())
                && match.matcher(Typed.text(key.toByteArray())).find();
    }

    /**
     * Below the API server's prefix, a key is [GROUP/]RESOURCE/[NAMESPACE/]NAME. A group has a dot, and no name has a
     * slash. Services and their endpoints lie one level deeper. A namespace counts as part of itself.
     */
    private Optional<String> namespaceOf(ByteString key) {
        int root = namespace.isEmpty() ? REGISTRY.length() : prefix.size();
        String[] parts = key.substring(root).toStringUtf8().split("/", -1);
        int resource = parts[0].contains(".") || parts[0].equals("services") ? 1 : 0;
        boolean isNamespace = parts.length == 2 && parts[0].equals("namespaces");
        return isNamespace || parts.length == resource + 3 ? Optional.of(parts[resource + 1]) : Optional.empty();
    }

    /** Names the changes that the operator may not have had in mind; empty if there are none. */
    Optional<String> strays(List<ByteString> changed) {
        Map<String, Long> byNamespace = changed.stream()
                .filter(key -> key.toStringUtf8().startsWith(REGISTRY))
                .collect(Collectors.groupingBy(
                        key -> namespaceOf(key).map(name -> "namespace " + name).orElse("no namespace"),
                        TreeMap::new,
                        Collectors.counting()));
        if (byNamespace.size() > 1) {
            String main = Collections.max(byNamespace.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            byNamespace.remove(main);
            return Optional.of("%d of the changes lie outside %s: %s; --namespace leaves them alone"
                    .formatted(
                            byNamespace.values().stream()
                                    .mapToLong(count -> count)
                                    .sum(),
                            main,
                            byNamespace.entrySet().stream()
                                    .limit(NAMESPACES_NAMED)
                                    .map(entry -> entry.getValue() + " in " + entry.getKey())
                                    .collect(Collectors.joining(", "))));
        }

        List<ByteString> siblings = changed.stream()
                .filter(key -> !key.equals(prefix) && !key.startsWith(prefix.concat(SLASH)))
                .toList();
        return prefix.isEmpty() || prefix.endsWith(SLASH) || siblings.isEmpty()
                ? Optional.empty()
                : Optional.of(("%d of the changes are of keys that merely begin with %s, such as %s;"
                                + " --exact reverts only that key, and a final / only the keys below it")
                        .formatted(
                                siblings.size(),
                                GoText.quote(prefix.toByteArray()),
                                GoText.quote(siblings.get(0).toByteArray())));
    }
}
