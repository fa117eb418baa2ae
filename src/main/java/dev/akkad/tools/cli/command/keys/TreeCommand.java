package dev.akkad.tools.cli.command.keys;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesRequest;
import dev.akkad.machine.wire.pb.tenantpb.PrefixesResponse;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.print.Sizes;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Pages;
import dev.akkad.tools.session.PrefixRows;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** tree: keys as a tree of directories. */
public final class TreeCommand {
    public static final Command<Session> TREE = Command.<Session>of(
                    "tree",
                    "[options] [prefix]",
                    "Shows keys as a tree, with numbers of keys, bytes and history",
                    TreeCommand::tree,
                    Flag.text("separator", "/", "separator between the parts of a key"),
                    Flag.integer("depth", 0, "how many levels are shown (0 = all)"),
                    Flag.integer("rev", 0, "specify the kv revision"))
            .examples("tree /registry/ --depth 1", "size of each top-level prefix");

    private TreeCommand() {}

    private static final class Node {
        private final SortedMap<String, Node> children = new TreeMap<>();
        private long keys;
        private long bytes;
        private long historyBytes;

        private void add(long size) {
            keys++;
            bytes += size;
        }
    }

    private static void tree(Session session) throws Failure, InterruptedException {
        if (session.words().size() > 1) {
            throw Failure.arguments("tree command takes one argument as prefix");
        }
        String prefix = session.words().isEmpty() ? "" : session.word(0);
        String separator = session.flags().text("separator");
        if (separator.isEmpty()) {
            throw Failure.arguments("--separator must not be empty");
        }
        long depth = session.flags().number("depth");
        long revision = session.flags().number("rev");
        int levels = depth <= 0 ? Integer.MAX_VALUE : (int) depth;
        int start = Arguments.bytes(prefix).size();
        Node root = new Node();
        Pages.each(session, Arguments.bytes(prefix), revision, (keyValue, unused) -> {
            long size = (long) keyValue.getKey().size() + keyValue.getValue().size();
            path(root, keyValue.getKey().substring(start), separator, levels).forEach(node -> node.add(size));
        });
        if (revision == 0) {
            for (PrefixesResponse.Row row : history(session, prefix, separator, levels)) {
                path(root, row.getName().substring(start), separator, levels).getLast().historyBytes =
                        row.getHistoryBytes();
            }
        }
        PrintStream out = session.io().out();
        out.println((prefix.isEmpty() ? "(all keys)" : Visible.text(session.io(), prefix)) + " " + sum(root));
        print(session.io(), root, "");
        out.println("total " + sum(root));
    }

    private static List<PrefixesResponse.Row> history(Session session, String prefix, String separator, int depth)
            throws Failure, InterruptedException {
        PrefixesRequest.Builder request = PrefixRows.request(separator, depth)
                .setPrefix(Arguments.bytes(prefix))
                .setNested(true)
                .setHistoryOnly(true);
        try {
            return PrefixRows.of(session.client(), request, session.deadline());
        } catch (RpcException e) {
            throw Session.failure(Failure.ERROR, e);
        }
    }

    /** Returns the nodes from the root down to this name, and makes those that are missing. */
    private static List<Node> path(Node root, ByteString name, String separator, int depth) {
        List<Node> path = new ArrayList<>(List.of(root));
        String rest = Arguments.text(name);
        for (int level = 0; level < depth && !rest.isEmpty(); level++) {
            // A separator at the beginning belongs to the first part.
            int cut = rest.indexOf(separator, rest.startsWith(separator) ? separator.length() : 0);
            String part = cut < 0 ? rest : rest.substring(0, cut + separator.length());
            rest = rest.substring(part.length());
            path.add(path.getLast().children.computeIfAbsent(part, unused -> new Node()));
        }
        return path;
    }

    private static void print(Io io, Node node, String before) {
        int left = node.children.size();
        for (var child : node.children.entrySet()) {
            left--;
            Node below = child.getValue();
            boolean isLeaf = below.children.isEmpty() && below.keys == 1;
            io.out()
                    .println(before + (left == 0 ? "\u2514\u2500 " : "\u251c\u2500 ") + Visible.text(io, child.getKey())
                            + " " + (isLeaf ? "(" + sizes(below) + ")" : sum(below)));
            print(io, below, before + (left == 0 ? "   " : "\u2502  "));
        }
    }

    private static String sum(Node node) {
        return "(" + node.keys + (node.keys == 1 ? " key, " : " keys, ") + sizes(node) + ")";
    }

    private static String sizes(Node node) {
        return Sizes.text(node.bytes) + (node.historyBytes == 0 ? "" : ", history " + Sizes.text(node.historyBytes));
    }
}
