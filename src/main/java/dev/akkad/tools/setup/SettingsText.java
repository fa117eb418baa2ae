package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.server.flags.YamlText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A YAML file of settings, in which one key can be changed without touching comments or other lines. The key of a
 * nested setting is {@code section.key}. Immutable.
 */
final class SettingsText {
    /**
     * @param text as a flag would take it
     * @param yaml on one line
     */
    record Value(String text, String yaml) {
        static Value plain(String text) {
            return new Value(text, text);
        }

        static Value quoted(String text) {
            if (text.contains("\n")) {
                String escaped =
                        text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
                return new Value(text, '"' + escaped + '"');
            }
            return new Value(text, "'" + text.replace("'", "''") + "'");
        }
    }

    private static final int DEPTH_MAX = 8;

    private final String text;
    private final Map<String, Value> values = new LinkedHashMap<>();

    /** Where each setting and section stands. Of a repeated key, the last counts, as for a member. */
    private final Map<String, NodeTuple> places = new LinkedHashMap<>();

    /** @throws IllegalArgumentException if it is malformed */
    SettingsText(String text) {
        this.text = text;
        for (Node document : YamlText.documents(text.getBytes(UTF_8), 1)) {
            if (document instanceof MappingNode map) {
                addAll("", map, 0);
            } else if (!document.getTag().equals(Tag.NULL)) {
                throw new IllegalArgumentException("not a map of settings");
            }
        }
    }

    /** Empty if there is no such file. */
    static SettingsText read(Draft draft, String name) throws IOException {
        try {
            return new SettingsText(draft.text(name));
        } catch (IllegalArgumentException e) {
            throw new IOException("cannot use " + draft.path(name) + ": " + e.getMessage(), e);
        }
    }

    private void addAll(String prefix, MappingNode map, int depth) {
        for (NodeTuple entry : map.getValue()) {
            String key = prefix + scalar(entry.getKeyNode()).text().toLowerCase(Locale.ROOT);
            Node node = entry.getValueNode();
            places.put(key, entry);
            if (node instanceof MappingNode section && depth < DEPTH_MAX) {
                addAll(key + ".", section, depth + 1);
            } else if (node instanceof SequenceNode list) {
                values.put(
                        key,
                        joined(list.getValue().stream()
                                .map(SettingsText::scalar)
                                .toList()));
            } else if (!node.getTag().equals(Tag.NULL)) {
                values.put(key, scalar(node));
            }
        }
    }

    private static Value scalar(Node node) {
        if (!(node instanceof ScalarNode scalar)) {
            throw new IllegalArgumentException(YamlText.line(node) + "expected a value");
        }
        boolean isPlain = scalar.isPlain() && !scalar.getValue().contains("\n");
        return isPlain ? Value.plain(scalar.getValue()) : Value.quoted(scalar.getValue());
    }

    private static Value joined(List<Value> items) {
        return new Value(
                items.stream().map(Value::text).collect(Collectors.joining(",")),
                items.stream()
                        .map(item -> Value.quoted(item.text()).yaml())
                        .collect(Collectors.joining(", ", "[", "]")));
    }

    String text() {
        return text;
    }

    Set<String> keys() {
        return values.keySet();
    }

    @Nullable
    Value value(String key) {
        return values.get(key);
    }

    /** Null if it is not set. */
    @Nullable
    String get(String key) {
        Value value = values.get(key);
        return value == null ? null : value.text();
    }

    /** Empty if it is not set. */
    String orEmpty(String key) {
        return values.getOrDefault(key, Value.plain("")).text();
    }

    /** @param value null removes the key */
    SettingsText with(String key, @Nullable Value value) {
        Map<String, Value> wanted = new LinkedHashMap<>(values);
        if (value != null) {
            wanted.put(key, value);
            return checked(places.containsKey(key) ? replaced(key, value) : added(key, value.yaml()), wanted);
        }
        return wanted.remove(key) == null ? this : checked(removed(key), wanted);
    }

    /** These settings below others, which have none of their keys. */
    SettingsText below(String head) {
        Map<String, Value> wanted = new LinkedHashMap<>(new SettingsText(head).values);
        wanted.putAll(values);
        return checked(head + text, wanted);
    }

    private String replaced(String key, Value value) {
        NodeTuple place = place(key);
        return text.substring(0, index(place.getKeyNode().getEndMark())) + ": " + value.yaml()
                + text.substring(end(place.getValueNode()));
    }

    private String removed(String key) {
        NodeTuple place = place(key);
        int start = text.lastIndexOf('\n', index(place.getKeyNode().getStartMark())) + 1;
        return text.substring(0, start) + text.substring(nextLine(end(place.getValueNode())));
    }

    private String added(String key, String yaml) {
        int dot = key.lastIndexOf('.');
        if (dot < 0) {
            return text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + key + ": " + yaml + "\n";
        }
        String section = key.substring(0, dot);
        String line = key.substring(dot + 1) + ": " + yaml;
        if (!places.containsKey(section)) {
            return added(section, "\n  " + line).replace(section + ": \n", section + ":\n");
        }
        Node sibling = place(section).getValueNode();
        int at = nextLine(index(place(section).getKeyNode().getEndMark()));
        int indent = sibling instanceof MappingNode ? sibling.getStartMark().getColumn() : 2;
        return text.substring(0, at) + " ".repeat(indent) + line + "\n" + text.substring(at);
    }

    private NodeTuple place(String key) {
        return Objects.requireNonNull(places.get(key));
    }

    /** A list of several lines ends only where the next key begins. */
    private int end(Node value) {
        if (value instanceof SequenceNode list
                && !list.getValue().isEmpty()
                && text.charAt(index(list.getStartMark())) == '-') {
            return end(list.getValue().get(list.getValue().size() - 1));
        }
        return index(value.getEndMark());
    }

    private int nextLine(int index) {
        int end = text.indexOf('\n', index);
        return end < 0 ? text.length() : end + 1;
    }

    private int index(Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }

    /** Lines cannot be edited in JSON, or around an alias. Such a file is written anew, without its comments. */
    private static SettingsText checked(String edited, Map<String, Value> wanted) {
        try {
            SettingsText result = new SettingsText(edited);
            return result.values.equals(wanted) ? result : rewritten(wanted);
        } catch (IllegalArgumentException malformed) {
            return rewritten(wanted);
        }
    }

    private static SettingsText rewritten(Map<String, Value> values) {
        StringBuilder text = new StringBuilder();
        List<String> open = new ArrayList<>();
        new TreeMap<>(values).forEach((key, value) -> {
            List<String> parts = List.of(key.split("\\.", -1));
            for (int depth = 0; depth < parts.size(); depth++) {
                boolean isLast = depth == parts.size() - 1;
                if (isLast || depth >= open.size() || !open.get(depth).equals(parts.get(depth))) {
                    open.subList(depth, open.size()).clear();
                    open.add(parts.get(depth));
                    text.append("  ".repeat(depth) + parts.get(depth) + (isLast ? ": " + value.yaml() : ":") + "\n");
                }
            }
        });
        return new SettingsText(text.toString());
    }
}
