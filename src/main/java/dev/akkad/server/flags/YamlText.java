package dev.akkad.server.flags;

import dev.akkad.base.Checks;
import dev.akkad.base.TextFiles;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Parses YAML or JSON as editors save it. */
public final class YamlText {
    private YamlText() {}

    /**
     * The first documents, up to {@code count}; later ones are not read.
     *
     * @throws IllegalArgumentException with the line, if it is malformed
     */
    public static List<Node> documents(byte[] file, int count) {
        String text = TextFiles.decode(file);
        Checks.require(!text.contains("\uFFFD"), "neither UTF-8 nor UTF-16 with a byte order mark");
        LoaderOptions options = new LoaderOptions();
        options.setMergeOnCompose(true);
        // JSON may be indented with tabs.
        boolean isJson = text.strip().startsWith("{") || text.strip().startsWith("[");
        try {
            Iterator<Node> all = new Yaml(options)
                    .composeAll(new StringReader(isJson ? text.replace('\t', ' ') : text))
                    .iterator();
            List<Node> documents = new ArrayList<>();
            while (documents.size() < count && all.hasNext()) {
                documents.add(all.next());
            }
            return documents;
        } catch (MarkedYAMLException e) {
            // An unquoted password that begins with * or ! is read as an alias or a tag.
            String problem = e.getProblem().replaceFirst("(undefined alias|undefined tag handle) .*", "$1");
            throw new IllegalArgumentException("line " + (e.getProblemMark().getLine() + 1) + ": " + problem);
        } catch (YAMLException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * The settings of a file without sections, by their keys in lower case. The items of a list are joined by commas.
     *
     * @throws IllegalArgumentException with the line, if it is malformed or nested
     */
    public static Map<String, String> settings(byte[] file) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (Node document : documents(file, 1)) {
            if (document instanceof MappingNode map) {
                for (NodeTuple entry : map.getValue()) {
                    settings.put(text(entry.getKeyNode()).toLowerCase(Locale.ROOT), text(entry.getValueNode()));
                }
            }
        }
        return settings;
    }

    private static String text(Node node) {
        if (node instanceof SequenceNode list && list.getValue().stream().allMatch(ScalarNode.class::isInstance)) {
            return list.getValue().stream().map(YamlText::text).collect(Collectors.joining(","));
        } else if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw new IllegalArgumentException(line(node) + "expected a value or a list");
    }

    public static String line(Node node) {
        return "line " + (node.getStartMark().getLine() + 1) + ": ";
    }
}
