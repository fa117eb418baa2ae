package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The stored {@link Lineage}. The rules of {@link MetaRecords} hold for it. One thread writes; any thread may read. */
public final class LineageRecords {
    public static final Bytes RECORD = Bytes.utf8("akkad_lineage");

    /** All that release 12081054 reads and writes. */
    private static final Bytes ID = Bytes.utf8("akkad_history");

    private static final Bytes SOURCE = Bytes.utf8("akkad_source");

    private final MachineStore store;
    private volatile Lineage lineage;

    LineageRecords(MachineStore store) {
        this.store = store;
        this.lineage = stored(store);
    }

    /** Of a store whose machine is not open. */
    public static Lineage stored(MachineStore store) {
        return stored(key -> store.get(Bucket.META, key));
    }

    /** @param meta reads {@link Bucket#META} */
    public static Lineage stored(Function<Bytes, @Nullable Bytes> meta) {
        return Lineage.decode(
                MetaRecords.id(meta.apply(ID)), Objects.requireNonNullElse(meta.apply(RECORD), Bytes.EMPTY));
    }

    public Lineage get() {
        return lineage;
    }

    public void found() {
        set(Lineage.FOUNDED);
    }

    /** @param revision the current one */
    public void apply(Request.SetHistory request, long revision) {
        Lineage given = request.lineage();
        switch (request.step()) {
            case NAME -> name(given);
            case FORCE ->
                set(lineage.forced(given.id(), revision, given.index(), given.timeMillis())
                        .withBump(given.bump()));
            case FOLLOW -> store.put(Bucket.META, SOURCE, given.encode());
        }
    }

    /** The first proposal stands, because leaders may propose without knowing of each other's. */
    private void name(Lineage proposed) {
        if (!lineage.hasId()) {
            set(
                    lineage.kind() == Lineage.Kind.UNKNOWN
                            ? proposed
                            : lineage.named(proposed.id(), proposed.timeMillis()));
        }
    }

    /**
     * @param revision the last that was copied
     * @param peer the other cluster of the last cut-over, in case that no replicator has named the source
     */
    public void promote(long revision, long bump, long peer) {
        Bytes source = store.get(Bucket.META, SOURCE);
        if (source != null) {
            store.delete(Bucket.META, SOURCE);
        }
        set(lineage.promoted(
                source == null ? Lineage.UNKNOWN.inCluster(peer) : Lineage.decode(source), revision, bump));
    }

    private void set(Lineage next) {
        if (next.hasId()) {
            store.put(Bucket.META, ID, MetaRecords.encode(next.id()));
        }
        store.put(Bucket.META, RECORD, next.encode());
        lineage = next;
    }
}
