package dev.akkad.ctl.backup.undo;

import dev.akkad.base.Bytes;
import dev.akkad.ctl.backup.Catalog;
import dev.akkad.ctl.backup.History;
import dev.akkad.ctl.backup.Points;
import dev.akkad.ctl.backup.Replay;
import dev.akkad.ctl.backup.Repository;
import dev.akkad.ctl.backup.storage.Storage;
import dev.akkad.ctl.backup.storage.Targets;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.ClusterCalls;
import dev.akkad.ctl.command.Pages;
import dev.akkad.ctl.command.Session;
import dev.akkad.ctl.daemon.Workspace;
import dev.akkad.input.Typed;
import dev.akkad.store.SnapshotFile;
import dev.akkad.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.wire.pb.mvccpb.KeyValue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Reads a prefix at a revision, from the cluster or from {@code --from}. */
final class Past implements Closeable {
    private final Session session;
    private final Workspace workspace;
    private final Pattern match;
    private @Nullable History history;

    Past(Session session, Workspace workspace) throws Failure {
        this.session = session;
        this.workspace = workspace;
        try {
            this.match = Pattern.compile(session.flags().text("match"));
        } catch (PatternSyntaxException e) {
            throw Failure.arguments("--match is not a regular expression: " + e.getDescription());
        }
    }

    /** Prefers the backup: after a restore, the cluster may have another revision of that number. */
    void read(long revision, State state) throws Failure, IOException, InterruptedException {
        if (session.flags().isGiven("from")) {
            readBackup(revision, state);
        } else {
            readEither(revision, state);
        }
    }

    /** Prefers the cluster: the backup may not have the revision yet. */
    void readEither(long revision, State state) throws Failure, IOException, InterruptedException {
        try {
            readCluster(revision, state);
        } catch (Failure e) {
            if (!(e.getCause() instanceof RpcException cause && cause.isCompacted())) {
                throw e;
            }
            if (!session.flags().isGiven("from")) {
                throw e.withHint("akkadctl: name a backup or a snapshot file with --from");
            }
            readBackup(revision, state);
        }
    }

    /** Returns the revision, which is the current one for 0. */
    long readCluster(long revision, State state) throws Failure, InterruptedException {
        long[] read = {0};
        return Pages.each(session, session.bytes(0), revision, (kv, scan) -> {
            add(kv, state);
            workspace.progress("reading revision " + scan.revision(), ++read[0], scan.keys());
        });
    }

    private void readBackup(long revision, State state) throws Failure, IOException, InterruptedException {
        if (history == null || !holds(history, revision)) {
            close();
            history = open(revision);
        }
        if (!holds(history, revision)) {
            throw new Failure(
                    Failure.ERROR,
                    "the snapshot holds revisions " + history.oldestRevision() + " to " + history.revision() + ", not "
                            + revision);
        }
        history.scanVisible(
                Bytes.wrap(session.bytes(0).toByteArray()),
                revision,
                (key, value) -> add(KeyValue.parseFrom(value), state));
    }

    private void add(KeyValue kv, State state) throws IOException {
        if (match.matcher(Typed.text(kv.getKey().toByteArray())).find()) {
            state.add(kv);
        }
    }

    private static boolean holds(History history, long revision) {
        return history.oldestRevision() <= revision && revision <= history.revision();
    }

    private History open(long revision) throws Failure, IOException, InterruptedException {
        Values flags = session.flags();
        if (Files.isRegularFile(flags.path("from"))) {
            if (!SnapshotFile.hasHash(Files.size(flags.path("from")))) {
                throw new IOException(flags.text("from") + " is not a whole, uncompressed snapshot: it has no SHA-256");
            }
            return History.of(SnapshotFile.openVerified(flags.path("from"), workspace.hashProgress()), workspace);
        }
        try (Storage storage = Targets.open(flags.text("from"), flags, workspace::log)) {
            Repository repository = new Repository(storage);
            Catalog catalog = repository.restorableCatalog();
            Points.Point point = new Points(repository, catalog, flags.number("generation")).at(revision);
            if (!flags.isGiven("generation")) {
                requireSameCluster(
                        repository.header(point.snapshot()).getClusterId(),
                        point.snapshot().generation());
            }
            return new Replay(repository, catalog, workspace).to(point);
        }
    }

    private void requireSameCluster(long id, long generation) throws Failure, InterruptedException {
        long own = session.call(ClusterCalls.LIST, MemberListRequest.getDefaultInstance())
                .getHeader()
                .getClusterId();
        if (id != own) {
            throw new Failure(
                            Failure.ERROR,
                            "the backup is of cluster " + Long.toHexString(id) + ", not " + Long.toHexString(own))
                    .withHint("akkadctl: a restore changes the id; if that is why, add --generation " + generation);
        }
    }

    @Override
    public void close() throws IOException {
        if (history != null) {
            history.close();
        }
    }
}
