package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.Name.Kind;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;

/** Replays each snapshot up to the next, and compares the result with the hash that the cluster gave there. */
public final class Verification {
    /**
     * @param hashes how many of the cluster's hashes matched
     * @param sound the snapshots that are intact, as are the changes up to the next one
     * @param archived the old objects that the storage has moved out of reach
     * @param locked the objects that no given key opens
     */
    public record Result(
            int objects, int hashes, Set<Name> sound, List<String> damage, List<String> archived, List<String> locked) {
        public String summary() {
            return "intact objects: " + objects + ", matching hashes: " + hashes
                    + (locked.isEmpty() ? "" : ", locked objects: " + locked.size());
        }
    }

    private final Replay replay;
    private final Repository repository;
    private final Catalog catalog;
    private final Findings findings = new Findings();
    private final Set<Name> intact = new HashSet<>();
    private int hashes;

    private Verification(Replay replay) {
        this.replay = replay;
        this.repository = replay.repository();
        this.catalog = replay.catalog();
    }

    /** Verifies the object {@code first} and all newer ones. */
    public static Result from(Name first, Replay replay) throws IOException {
        return new Verification(replay).run(first);
    }

    private Result run(Name first) throws IOException {
        NavigableSet<Name> snapshots = catalog.all(Kind.SNAPSHOT).tailSet(first, true);
        Set<Name> sound = new HashSet<>();
        int count = 0;
        for (Name snapshot : snapshots) {
            replay.workspace().log("verifying " + snapshot + " (" + ++count + " of " + snapshots.size() + ")");
            findings.check(snapshot, () -> {
                replay(snapshot);
                sound.add(snapshot);
            });
        }
        for (Name name : catalog.all().tailSet(first, true)) {
            if (!intact.contains(name)) {
                findings.check(name, () -> read(name));
            }
        }
        Losses.find(repository, catalog, first, findings);
        findings.requireRecentOnline(catalog);
        return new Result(
                intact.size(),
                hashes,
                sound,
                findings.confirmed(repository, catalog),
                findings.archived(),
                findings.locked());
    }

    private void replay(Name snapshot) throws IOException {
        try (History history = replay.open(snapshot, true)) {
            compare(history, snapshot, snapshot + " differs");
            intact.add(snapshot);
            verifyIndex(history, snapshot);
            if (catalog.isPruned(snapshot)) {
                for (Name pin : catalog.all(Kind.PINNED, snapshot.generation())) {
                    if (pin.snapshot().equals(snapshot)) {
                        replay.extend(history, snapshot, pin.pinned(), true, intact::add);
                    }
                }
                return;
            }
            Name next = catalog.all(Kind.SNAPSHOT, snapshot.generation()).higher(snapshot);
            if (next == null) {
                long last = new Points(repository, catalog, snapshot.generation())
                        .last()
                        .revision();
                replay.extend(history, snapshot, last, true, intact::add);
            } else if (!repository.header(next).getFollowsGap()) {
                replay.extend(history, snapshot, next.revision(), true, intact::add);
                compare(history, next, "the changes after " + snapshot + " differ");
            }
        }
    }

    /** A damaged index leaves its snapshot sound, because a restore can do without it. */
    private void verifyIndex(History history, Name snapshot) throws IOException {
        if (catalog.all().contains(snapshot.index())) {
            findings.check(snapshot.index(), () -> {
                new SnapshotIndex(repository, snapshot, replay.workspace()).verify(history);
                intact.add(snapshot.index());
            });
        }
    }

    /** A compaction between a hash and its snapshot leaves nothing to compare. */
    private void compare(History history, Name snapshot, String complaint) throws IOException {
        HashKVResponse hash = repository.wholeHeader(snapshot).getHash();
        if (history.covers(hash)) {
            if (!history.matches(hash)) {
                throw new DamagedException(
                        complaint + " from the cluster's hash at revision " + hash.getHashRevision());
            }
            hashes++;
        }
    }

    /** Checks an object that no replay has needed. */
    private void read(Name name) throws IOException {
        switch (name.kind()) {
            case START, CHANGES -> repository.changes(name);
            case SNAPSHOT, INDEX, VERIFIED, PRUNED, PINNED -> {
                if (!catalog.isPruned(name) || name.kind() == Kind.PINNED) {
                    repository.header(name.snapshot());
                }
                if (name.kind() == Kind.INDEX && !findings.locked().isEmpty()) {
                    repository.wholeHeader(name); // counts it if it is locked
                }
                return;
            }
        }
        intact.add(name);
    }
}
