package dev.akkad.tools.backup.undo;

import com.google.protobuf.ByteString;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.lineage.Relation;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListRequest;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.store.SnapshotFile;
import dev.akkad.tools.backup.Catalog;
import dev.akkad.tools.backup.History;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.storage.BackupFile;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.backup.storage.Targets;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.ClusterCalls;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Workspace;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Pages;
import dev.akkad.tools.session.Session;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the keys of a {@link Scope} at a revision, from the cluster or from {@code --from}. */
final class Past implements Closeable {
    private final Session session;
    private final Workspace workspace;
    private final Scope scope;
    private @Nullable History history;
    private long generation;

    /** The operator has accepted that, so other content is no news. */
    private boolean hasOtherId;

    private boolean hasChosenGeneration;
    private boolean hasMatch;

    Past(Session session, Scope scope, Workspace workspace) {
        this.session = session;
        this.scope = scope;
        this.generation = session.flags().number("generation");
        this.workspace = workspace;
    }

    /** Only a backup knows when a revision was written. */
    long revisionAt(Instant time) throws Failure, IOException {
        Values flags = session.flags();
        if (!flags.isGiven("from") || namesSnapshot(flags)) {
            throw Failure.arguments("--to-time needs a backup in --from: a cluster and its snapshots keep no times");
        }
        try (Storage storage = Targets.open(flags.text("from"), flags, workspace::log)) {
            Repository repository = Repository.forReading(storage, flags);
            Catalog catalog = repository.restorableCatalog();
            Points.Point point = new Points(repository, catalog, generation).at(time);
            hasChosenGeneration = generation == 0 && catalog.all().first().generation() < catalog.newestGeneration();
            generation = point.snapshot().generation();
            workspace.log("at %s the revision was %d, of generation %d".formatted(time, point.revision(), generation));
            return point.revision();
        }
    }

    /** The flags that name this revision as the time did. */
    String flagsFor(long revision) {
        return "--to-rev " + revision + (hasChosenGeneration ? " --generation " + generation : "");
    }

    /** Whether any state that was read has a key of the scope. */
    boolean hasMatch() {
        return hasMatch;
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
        return Pages.each(session, scope.prefix(), revision, (kv, scan) -> {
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
            throw Failure.error("the snapshot holds revisions " + history.oldestRevision() + " to " + history.revision()
                    + ", not " + revision);
        }
        Kinship kinship = new Kinship(session, revision);
        history.scanVisible(revision, (key, value) -> {
            KeyValue kv = KeyValue.parseFrom(value);
            kinship.add(kv);
            add(kv, state);
        });
        Optional<ByteString> key = kinship.contradiction();
        if (key.isPresent()) {
            refuseOther(
                    "at revision %d the backup has another %s than the cluster had"
                            .formatted(revision, GoText.quote(key.get().toByteArray())),
                    "--other-history",
                    hasOtherId);
        }
    }

    private void add(KeyValue kv, State state) throws IOException {
        if (scope.contains(kv.getKey())) {
            hasMatch = true;
            state.add(kv);
        }
    }

    private static boolean holds(History history, long revision) {
        return history.oldestRevision() <= revision && revision <= history.revision();
    }

    private History open(long revision) throws Failure, IOException, InterruptedException {
        Values flags = session.flags();
        if (namesSnapshot(flags)) {
            return openSnapshot(flags, workspace);
        }
        try (Storage storage = Targets.open(flags.text("from"), flags, workspace::log)) {
            Repository repository = Repository.forReading(storage, flags);
            Catalog catalog = repository.restorableCatalog();
            Points.Point point = new Points(repository, catalog, generation).at(revision);
            requireSameCluster(Origin.of(repository.header(point.snapshot())), point);
            return new Replay(repository, catalog, workspace).to(point);
        }
    }

    private void requireSameCluster(Origin stored, Points.Point point) throws Failure, InterruptedException {
        try {
            long id = session.call(ClusterCalls.LIST, MemberListRequest.getDefaultInstance())
                    .getHeader()
                    .getClusterId();
            Origin own = new Origin(id, Source.lineage(session.client(), session.deadline()));
            boolean isPast = stored.at(point.revision()).relationTo(own.at(Long.MAX_VALUE)) == Relation.BEHIND;
            if (!isPast && stored.differsFrom(own)) {
                refuseOther(
                        "the backup is of cluster " + stored + ", not " + own,
                        "--generation " + point.snapshot().generation(),
                        session.flags().isGiven("generation"));
                hasOtherId = stored.clusterId() != own.clusterId();
            }
        } catch (RpcException e) {
            throw Session.failure(Failure.ERROR, e);
        }
    }

    private void refuseOther(String evidence, String flag, boolean isAccepted) throws Failure {
        if (!isAccepted && !session.flags().isSet("other-history")) {
            throw Failure.error(evidence)
                    .withHint("akkadctl: it may be another cluster's backup; if this cluster was restored since, add "
                            + flag);
        }
        workspace.log("warning: " + evidence);
    }

    @Override
    public void close() throws IOException {
        if (history != null) {
            history.close();
        }
    }

    static boolean namesSnapshot(Values flags) {
        return Files.isRegularFile(flags.path("from")) && !BackupFile.isNamed(flags.text("from"));
    }

    static History openSnapshot(Values flags, Workspace workspace) throws IOException {
        if (!SnapshotFile.hasHash(Files.size(flags.path("from")))) {
            throw new IOException(flags.text("from") + " is not a whole, uncompressed snapshot: it has no SHA-256");
        }
        return History.of(SnapshotFile.openVerified(flags.path("from"), workspace.hashProgress()), workspace);
    }
}
