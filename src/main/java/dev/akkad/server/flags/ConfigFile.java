package dev.akkad.server.flags;

import static dev.akkad.server.flags.YamlText.line;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.Secrets;
import dev.akkad.base.input.Suggestions;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * etcd's configuration file, YAML or JSON: keys are names of flags in any case, TLS is nested, durations are
 * nanoseconds. It replaces every other flag and variable. An unknown key causes a warning, unless it may
 * have been meant to protect something.
 */
public final class ConfigFile {
    /** The nested sections, each with the prefix that turns its keys into flag names. */
    private static final Map<String, String> PREFIX_BY_SECTION = Map.of(
            "client-transport-security",
            "",
            "peer-transport-security",
            "peer-",
            "socket-options",
            "socket-",
            "discovery-config",
            "discovery-",
            "discovery-config.client",
            "discovery-",
            "discovery-config.client.secure",
            "discovery-",
            "discovery-config.client.auth",
            "discovery-");

    /** Keys whose flag has a different name. */
    private static final Map<String, String> FLAG_BY_KEY = Map.of(
            "allowed-cn", "client-cert-allowed-cn",
            "allowed-hostname", "client-cert-allowed-hostname",
            "peer-allowed-cn", "peer-cert-allowed-cn",
            "peer-allowed-hostname", "peer-cert-allowed-hostname",
            "discovery-username", "discovery-user");

    private final Path file;
    private final List<String> warnings;
    private final FlagValues values = new FlagValues();

    private ConfigFile(Path file, List<String> warnings) {
        this.file = file;
        this.warnings = warnings;
    }

    /** @throws StartupException when the file cannot be read or holds a value of the wrong kind */
    public static FlagValues read(Path file, List<String> warnings) {
        ConfigFile config = new ConfigFile(file, warnings);
        config.addAll("", config.parse());
        if (config.values.names().isEmpty()) {
            warnings.add(file + " has no settings; using the defaults");
        }
        if (config.values.bool("paths-relative-to-file")) {
            new RelativePaths(file.toAbsolutePath(), config.values).resolve();
        }
        config.values.set(Flags.named(Flags.CONFIG_FILE), file.toString());
        return config.values;
    }

    private @Nullable Node parse() {
        try {
            return YamlText.documents(Files.readAllBytes(file), 1).stream()
                    .findFirst()
                    .orElse(null);
        } catch (IllegalArgumentException e) {
            throw refused(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw StartupException.refused("cannot use --config-file " + file + ": " + FileText.of(e));
        }
    }

    private void addAll(String section, @Nullable Node node) {
        if (node == null || node.getTag().equals(Tag.NULL)) {
            return;
        }
        if (!(node instanceof MappingNode map)) {
            throw refused(line(node) + "not a map of settings");
        }
        for (NodeTuple entry : map.getValue()) {
            String key = scalar("a key", entry.getKeyNode()).toLowerCase(Locale.ROOT);
            String inner = section.isEmpty() ? key : section + "." + key;
            if (PREFIX_BY_SECTION.containsKey(inner)) {
                addAll(inner, entry.getValueNode());
            } else if (Flags.find(flagName(section, key)).isPresent()) {
                addOrWarn(flagName(section, key), entry.getValueNode());
            } else {
                onUnknown(section, key, entry);
            }
        }
    }

    /** The flag that corresponds to a key of a section. */
    static String flagName(String section, String key) {
        String name = PREFIX_BY_SECTION.getOrDefault(section, "") + key;
        return FLAG_BY_KEY.getOrDefault(name, name);
    }

    private void onUnknown(String section, String key, NodeTuple entry) {
        String prefix = PREFIX_BY_SECTION.getOrDefault(section, "");
        List<String> known = Stream.of(Flags.bySpellings(), FLAG_BY_KEY, PREFIX_BY_SECTION)
                .flatMap(names -> names.keySet().stream())
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .toList();
        String nearest = Suggestions.of(key.replace('_', '-'), known);
        String unknown = line(entry.getKeyNode()) + "unknown key " + Secrets.redactAssignment(key);
        String suggestion = nearest.isEmpty() ? "" : "; did you mean " + nearest + "?";
        if (mayProtect(section, key, entry.getValueNode())) {
            throw refused(unknown + " among the security settings"
                    + (nearest.isEmpty() ? "; correct or remove it" : suggestion));
        }
        warnings.add(file + ", " + unknown + " is ignored" + suggestion);
    }

    /** A section under a wrong name is known by its keys. A key without a value asks for nothing. */
    private static boolean mayProtect(String section, String key, Node value) {
        if (value instanceof ScalarNode scalar
                && (scalar.getValue().isEmpty() || scalar.getTag().equals(Tag.NULL))) {
            return false;
        }
        if (section.endsWith("-transport-security")) {
            return !key.equals("skip-client-san-verification"); // etcd has it for both ports, and uses it for one
        }
        return Protections.meantBy(key).isPresent()
                || value instanceof MappingNode map
                        && map.getValue().stream()
                                .anyMatch(inner -> inner.getKeyNode() instanceof ScalarNode name
                                        && mayProtect(
                                                "", name.getValue().toLowerCase(Locale.ROOT), inner.getValueNode()));
    }

    private void addOrWarn(String spelling, Node node) {
        try {
            add(Flags.named(spelling), node);
        } catch (StartupException e) {
            if (!Flags.toleratesInvalid(spelling)) {
                throw e;
            }
            warnings.add(file + ", " + line(node) + "the invalid value of " + spelling + " is ignored");
        }
    }

    private void add(Flag flag, Node node) {
        if (flag.support() == Flag.Support.FORGOTTEN || node.getTag().equals(Tag.NULL)) {
            return;
        }
        String value = node instanceof SequenceNode list
                ? list.getValue().stream()
                        .map(part -> scalar(flag.name(), part))
                        .collect(Collectors.joining(","))
                : scalar(flag.name(), node);
        try {
            if (!value.isEmpty() || flag.name().equals("auth-token")) { // there, empty turns tokens off
                values.set(flag, asOnCommandLine(flag, node.getTag(), value));
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw refused(line(node) + "invalid value \"" + value + "\" for " + flag.name() + ": " + e.getMessage());
        }
    }

    private static String asOnCommandLine(Flag flag, Tag tag, String value) {
        if (flag.isBool() && (tag.equals(Tag.BOOL) || value.matches("[yYnN]"))) {
            return String.valueOf(value.matches("(?i)true|yes|y|on"));
        }
        if (flag.kind() == FlagKind.TEXT || !(tag.equals(Tag.INT) || tag.equals(Tag.FLOAT))) {
            return value;
        }
        BigInteger number = tag.equals(Tag.INT)
                ? GoParse.literal(value)
                : BigDecimal.valueOf(GoParse.fraction(value)).toBigIntegerExact();
        return number + (flag.kind() == FlagKind.DURATION ? "ns" : "");
    }

    private String scalar(String what, Node node) {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw refused(
                line(node) + "invalid value for " + what + (node instanceof MappingNode ? ": a map" : ": a list"));
    }

    private StartupException refused(String reason) {
        return StartupException.settings("cannot use --config-file " + file + ": " + reason);
    }
}
