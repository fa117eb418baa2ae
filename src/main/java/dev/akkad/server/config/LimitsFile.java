package dev.akkad.server.config;

import dev.akkad.api.limit.LimitRule;
import dev.akkad.base.Bytes;
import dev.akkad.base.Checks;
import dev.akkad.base.TextFiles;
import dev.akkad.base.input.SizeSuffixes;
import dev.akkad.base.input.Suggestions;
import dev.akkad.server.flags.YamlText;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** The file of {@code --client-limits}: a list of rules. Anything unknown is an error: a typo would lift a limit. */
public final class LimitsFile {
    private static final int BYTES_MAX = 1 << 20;
    /** Each call is compared with the rules one by one. */
    private static final int RULES_MAX = 1000;

    private static final List<String> KEYS = List.of(
            "client", "prefix", "calls-per-second", "writes-per-second", "bytes-per-second", "watches", "dry-run");
    private static final Pattern NUMBER = Pattern.compile("\\+?(\\d{1,19}(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d{1,2})?");
    /** Typographic quotes, a list, a certificate's subject, or a network. */
    private static final Pattern NO_NAME = Pattern.compile(".*[“”„‘’,].*|(?i)CN=.*|.*:.*/\\d+");

    private static final Pattern BARE_STAR = Pattern.compile("(?m)^[^#]*?client: *\\*\\s*([,}#]|$)");

    private final Map<String, ScalarNode> values = new HashMap<>();

    private LimitsFile(Node rule) {
        if (!(rule instanceof MappingNode map)) {
            throw invalid(rule, "not a rule such as {client: batch, calls-per-second: 200}");
        }
        for (NodeTuple entry : map.getValue()) {
            String key = scalar("a key", entry.getKeyNode()).getValue().toLowerCase(Locale.ROOT);
            if (!KEYS.contains(key)) {
                String nearest = Suggestions.of(key.replace('_', '-'), KEYS);
                throw invalid(
                        entry.getKeyNode(),
                        "unknown key " + key
                                + (nearest.isEmpty()
                                        ? " (expected: " + String.join(", ", KEYS) + ")"
                                        : "; did you mean " + nearest + "?"));
            }
            if (values.put(key, scalar(key, entry.getValueNode())) != null) {
                throw invalid(entry.getKeyNode(), key + " is set twice; each rule begins with \"- \"");
            }
        }
        if (!values.containsKey("client") && !values.containsKey("prefix")) {
            throw invalid(rule, "a rule needs a client or a prefix");
        }
    }

    public static byte[] read(Path file) throws IOException {
        if (!Files.readAttributes(file, BasicFileAttributes.class).isRegularFile()) {
            throw new IOException("not a regular file");
        }
        if (Files.size(file) > BYTES_MAX) {
            throw new IOException("larger than 1 MiB");
        }
        return Files.readAllBytes(file);
    }

    /**
     * @param warnings gets the line of each rule that is valid, but will hardly ever apply
     * @throws IllegalArgumentException with the line and the reason
     */
    public static List<LimitRule> parse(byte[] file, Consumer<String> warnings) {
        List<Node> nodes = new ArrayList<>();
        for (Node document : documents(file)) {
            if (document instanceof SequenceNode list) {
                nodes.addAll(list.getValue());
            } else if (!document.getTag().equals(Tag.NULL)) {
                nodes.add(document);
            }
        }
        Checks.require(nodes.size() <= RULES_MAX, "more than %d rules", RULES_MAX);
        List<LimitRule> rules = new ArrayList<>();
        for (Node node : nodes) {
            LimitRule rule = new LimitsFile(node).rule();
            if (rule.isHiddenBy(rules)) {
                warnings.accept(
                        YamlText.line(node) + "an earlier rule takes the calls that this one is for; move it up");
            }
            if (NO_NAME.matcher(rule.client()).matches()) {
                warnings.accept(YamlText.line(node) + "client: " + rule.client()
                        + " is taken as one whole name, as top --clients shows them");
            }
            rules.add(rule);
        }
        return rules;
    }

    private static List<Node> documents(byte[] file) {
        try {
            return YamlText.documents(file, Integer.MAX_VALUE);
        } catch (IllegalArgumentException e) {
            boolean hasBareStar = TextFiles.decode(file).lines().anyMatch(BARE_STAR.asPredicate());
            throw hasBareStar ? new IllegalArgumentException("YAML needs quotes in client: \"*\"", e) : e;
        }
    }

    private LimitRule rule() {
        return new LimitRule(
                client(),
                prefix(),
                limit("calls-per-second"),
                limit("writes-per-second"),
                limit("bytes-per-second"),
                Math.floor(limit("watches")),
                isDryRun());
    }

    private String client() {
        ScalarNode node = values.get("client");
        if (node == null) {
            return "";
        }
        String name = node.getValue();
        if (name.matches("[\\d.]+(:\\d+|/\\d+|\\*)|.+\\*")) {
            throw invalid(node, "client: " + name + " (expected: a whole name, an address without a port, or \"*\")");
        }
        InetAddress address = NetUtil.createInetAddressFromIpAddressString(name);
        return address == null ? name : NetUtil.toAddressString(address);
    }

    private Bytes prefix() {
        ScalarNode node = values.get("prefix");
        if (node != null && node.getValue().endsWith("*")) {
            throw invalid(node, "prefix: " + node.getValue() + " (expected: the beginning of the keys, without *)");
        }
        return node == null ? Bytes.EMPTY : Bytes.utf8(node.getValue());
    }

    private double limit(String key) {
        ScalarNode node = values.get(key);
        if (node == null) {
            return LimitRule.UNLIMITED;
        }
        boolean isSize = key.startsWith("bytes");
        String text = node.getValue().strip().replace("_", "");
        String number = isSize ? SizeSuffixes.expanded(text) : text;
        if (!NUMBER.matcher(number).matches()) {
            throw invalid(
                    node,
                    key + ": " + node.getValue() + " (expected: "
                            + (isSize ? "a size such as 5MiB)" : "a number, 0 or more)"));
        }
        return Double.parseDouble(number);
    }

    private boolean isDryRun() {
        ScalarNode node = values.get("dry-run");
        if (node != null && !node.getValue().matches("(?i)true|yes|on|false|no|off")) {
            throw invalid(node, "dry-run: " + node.getValue() + " (expected: true or false)");
        }
        return node != null && node.getValue().matches("(?i)true|yes|on");
    }

    private static ScalarNode scalar(String what, Node node) {
        if (node instanceof ScalarNode scalar
                && !scalar.getValue().isEmpty()
                && !scalar.getTag().equals(Tag.NULL)) {
            return scalar;
        }
        throw invalid(node, what + " needs one value");
    }

    private static IllegalArgumentException invalid(Node node, String reason) {
        return new IllegalArgumentException(YamlText.line(node) + reason);
    }
}
