package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.backuppb.Header;
import dev.akkad.tools.backup.Name.Kind;
import dev.akkad.tools.daemon.Workspace;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * What can be restored, from the headers of all objects. Between two spans is a gap.
 *
 * @param damage the objects whose header is damaged, and the {@link Losses}
 * @param archived the objects that the storage has moved out of reach
 */
public record Spans(List<Span> spans, List<String> damage, List<String> archived) {
    /** Consecutive revisions, from a snapshot on. */
    public record Span(
            long generation,
            long clusterId,
            long first,
            long last,
            Instant from,
            Instant to,
            int snapshots,
            long bytes) {
        private Span plus(Name name, Header header, long length) {
            Instant end = Instant.ofEpochMilli(Math.max(to.toEpochMilli(), header.getTime()));
            int added = name.kind() == Kind.SNAPSHOT ? 1 : 0;
            return new Span(
                    generation,
                    clusterId,
                    first,
                    Math.max(last, header.getRevision()),
                    from,
                    end,
                    snapshots + added,
                    bytes + length);
        }

        private boolean continuesWith(Name name) {
            return name.generation() == generation
                    && name.revision() <= (name.kind() == Kind.CHANGES ? last + 1 : last);
        }
    }

    public static Spans of(Repository repository, Catalog catalog, Workspace workspace) throws IOException {
        Findings damage = new Findings();
        Losses.find(repository, catalog, catalog.all().first(), damage);
        NavigableMap<Name, Header> headers = headers(repository, catalog, workspace, damage);
        Losses.findHoles(catalog, headers, damage);
        return new Spans(join(catalog, headers), damage.confirmed(repository, catalog), damage.archived());
    }

    /** Of some of the objects, so that the others are not taken for lost. */
    public static Spans ofPart(Repository repository, Catalog part, Workspace workspace) throws IOException {
        Findings damage = new Findings();
        NavigableMap<Name, Header> headers = headers(repository, part, workspace, damage);
        return new Spans(join(part, headers), damage.confirmed(repository, part), damage.archived());
    }

    private static NavigableMap<Name, Header> headers(
            Repository repository, Catalog catalog, Workspace workspace, Findings damage) throws IOException {
        List<Name> names = catalog.all().stream()
                .filter(name -> name.kind() == Kind.SNAPSHOT || name.kind() == Kind.CHANGES)
                .toList();
        NavigableMap<Name, Header> headers = new TreeMap<>();
        try (ReadAhead<Header> reader = ReadAhead.headers(repository, names)) {
            for (Name name : names) {
                damage.check(name, () -> headers.put(name, reader.next()));
                workspace.progress("listing", headers.size(), names.size());
            }
        }
        return headers;
    }

    private static List<Span> join(Catalog catalog, NavigableMap<Name, Header> headers) {
        Deque<Span> spans = new ArrayDeque<>();
        BiConsumer<Name, Header> extend =
                (name, header) -> spans.add(spans.removeLast().plus(name, header, catalog.bytes(List.of(name))));
        headers.forEach((name, header) -> {
            if (!spans.isEmpty() && spans.getLast().continuesWith(name)) {
                extend.accept(name, header);
            } else if (name.kind() == Kind.SNAPSHOT) {
                spans.add(new Span(
                        name.generation(),
                        header.getClusterId(),
                        name.revision(),
                        name.revision(),
                        name.time(),
                        name.time(),
                        0,
                        0));
                extend.accept(name, header);
                // The changes that begin before the snapshot may reach beyond it.
                Map.Entry<Name, Header> before = headers.lowerEntry(name);
                if (before != null
                        && before.getKey().generation() == name.generation()
                        && before.getValue().getRevision() > name.revision()) {
                    extend.accept(before.getKey(), before.getValue());
                }
            }
        });
        return List.copyOf(spans);
    }
}
