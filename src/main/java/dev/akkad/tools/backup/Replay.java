package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.store.SnapshotFile;
import dev.akkad.store.bolt.BoltDamagedException;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.daemon.ScratchFile;
import dev.akkad.tools.daemon.Workspace;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Builds a {@link History} from a backup's objects. */
public record Replay(Repository repository, Catalog catalog, Workspace workspace) {
    /** Starts from an earlier snapshot if the point's own is damaged. */
    public History to(Points.Point point) throws IOException {
        return to(point, base -> {});
    }

    /** @param chosen told the snapshot that it starts from */
    public History to(Points.Point point, Consumer<Name> chosen) throws IOException {
        Name snapshot = point.snapshot();
        for (Name base : catalog.all(Name.Kind.SNAPSHOT, snapshot.generation())
                .headSet(snapshot, true)
                .descendingSet()) {
            History history;
            try {
                history = open(base, false);
            } catch (DamagedException | LockedObjectException e) {
                if (e instanceof LockedObjectException && !hasDamagedStanza(base)) {
                    throw e;
                }
                workspace.log(
                        "warning: " + e.getMessage() + "; trying the previous snapshot, with its users and roles");
                continue;
            }
            chosen.accept(base);
            return complete(history, base, point.revision());
        }
        throw new DamagedException("generation " + snapshot.generation() + " has no intact snapshot up to " + snapshot);
    }

    /** Whether a key that does not open this snapshot opens the previous one, which has the same recipients. */
    private boolean hasDamagedStanza(Name snapshot) throws IOException {
        Name previous = catalog.all(Name.Kind.SNAPSHOT, snapshot.generation()).lower(snapshot);
        return previous != null
                && repository.header(previous).getRecipients()
                        == repository.header(snapshot).getRecipients()
                && !repository.isLocked(previous);
    }

    /** Only from the point's own snapshot. */
    public History exactlyTo(Points.Point point) throws IOException {
        return complete(open(point.snapshot(), false), point.snapshot(), point.revision());
    }

    /**
     * Faster than {@link #to} for one scan, which may end in a {@link DamagedException} after it has passed on damaged
     * records. Empty if the snapshot has no index.
     */
    public Optional<History> streamTo(Points.Point point) throws IOException {
        Name snapshot = point.snapshot();
        return catalog.all().contains(snapshot.index())
                ? Optional.of(
                        complete(new SnapshotIndex(repository, snapshot, workspace).open(), snapshot, point.revision()))
                : Optional.empty();
    }

    private History complete(History history, Name base, long last) throws IOException {
        try {
            extend(history, base, last, false, name -> {});
            return history;
        } catch (IOException e) {
            history.close();
            throw e instanceof DamagedException
                    ? new DamagedException(e.getMessage() + "; the last revision before that is " + history.revision())
                    : e;
        }
    }

    /** @param checksSha256 in addition to gzip's CRC */
    History open(Name snapshot, boolean checksSha256) throws IOException {
        ScratchFile file = new ScratchFile(workspace.directory());
        try (AsyncOutput out = new AsyncOutput(ScratchFile.BUFFER_BYTES, file.out())) {
            long bytes = repository.header(snapshot).getContentBytes();
            repository.read(snapshot, workspace.metered("fetching the snapshot", bytes, out));
            out.flush();
            return read(snapshot, file, checksSha256);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    private History read(Name snapshot, ScratchFile file, boolean checksSha256) throws IOException {
        try {
            if (checksSha256) {
                SnapshotFile.verifyHash(file.channel(), workspace.hashProgress());
            }
            History history = History.of(SnapshotFile.open(file.channel()), workspace);
            if (history.revision() != snapshot.revision()) {
                history.close();
                throw new DamagedException("it holds revision " + history.revision());
            }
            return history;
        } catch (DamagedException | BoltDamagedException e) {
            throw Repository.damaged(snapshot, e);
        }
    }

    /**
     * Appends the changes up to the revision {@code last}.
     *
     * @param intact told each object that has been read
     */
    void extend(History history, Name snapshot, long last, boolean checksSha256, Consumer<Name> intact)
            throws IOException {
        List<Name> names = catalog.changesAfter(snapshot, last);
        try (ReadAhead<List<Change>> objects = ReadAhead.changes(repository, names, checksSha256)) {
            for (Name name : names) {
                Losses.requireReached(snapshot.generation(), history.revision(), name.revision() - 1);
                for (Change change : objects.next()) {
                    if (change.getRevision() == history.revision() + 1 && change.getRevision() <= last) {
                        history.append(change);
                    }
                }
                intact.accept(name);
                workspace.progress(
                        "fetching changes", history.revision() - snapshot.revision(), last - snapshot.revision());
            }
        }
        Losses.requireReached(snapshot.generation(), history.revision(), last);
    }
}
