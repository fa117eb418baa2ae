package dev.akkad.server.flags;

import dev.akkad.base.Checks;
import dev.akkad.base.TextFiles;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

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

    public static String line(Node node) {
        return "line " + (node.getStartMark().getLine() + 1) + ": ";
    }
}
