package dev.akkad.machine.storage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.storage.MachineStore.Bucket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What akkad keeps about a cluster beyond etcd's schema. These records travel in snapshots between members, and stay
 * out of snapshot files. Older releases skip their entries, so no outcome and no hash depends on them.
 *
 * <p>One thread writes; any thread may read.
 */
public final class MetaRecords {
    private static final String PREFIX = "akkad_";

    private static final Bytes PAUSED = Bytes.utf8(PREFIX + "autopilot_paused");
    private static final Bytes AUTH_DECLINED = Bytes.utf8(PREFIX + "auth_declined");
    private static final Bytes ORIGIN = Bytes.utf8(PREFIX + "origin");
    private static final String REPLACED = PREFIX + "replaced/";

    private final MachineStore store;
    private final Map<Long, List<String>> successorUrls = new ConcurrentSkipListMap<>();
    private final LineageRecords lineage;
    private volatile long origin;
    private volatile boolean isAutopilotPaused;
    private volatile boolean isAuthDeclined;

    public MetaRecords(MachineStore store) {
        this.store = store;
        this.lineage = new LineageRecords(store);
        this.origin = id(store.get(Bucket.META, ORIGIN));
        this.isAutopilotPaused = store.get(Bucket.META, PAUSED) != null;
        this.isAuthDeclined = store.get(Bucket.META, AUTH_DECLINED) != null;
        store.scan(Bucket.META, (key, value) -> {
            if (key.utf8().startsWith(REPLACED)) {
                long id = Long.parseUnsignedLong(key.utf8().substring(REPLACED.length()), 16);
                successorUrls.put(id, value.utf8().lines().toList());
            }
            return true;
        });
    }

    /** Whether this key of {@link Bucket#META} is one that etcd does not have. */
    public static boolean isNotEtcds(Bytes key) {
        return key.utf8().startsWith(PREFIX);
    }

    /** The {@link #origin} of a store whose machine is not open yet. @param meta reads {@link Bucket#META} */
    public static long storedOrigin(Function<Bytes, @Nullable Bytes> meta) {
        return id(meta.apply(ORIGIN));
    }

    public LineageRecords lineage() {
        return lineage;
    }

    public boolean isAutopilotPaused() {
        return isAutopilotPaused;
    }

    public void setAutopilotPaused(boolean isPaused) {
        if (isPaused) {
            store.put(Bucket.META, PAUSED, Bytes.EMPTY);
        } else if (isAutopilotPaused) {
            store.delete(Bucket.META, PAUSED);
        }
        isAutopilotPaused = isPaused;
    }

    /** Whether somebody has ever run {@code auth disable} in this cluster, even while it was off. */
    public boolean isAuthDeclined() {
        return isAuthDeclined;
    }

    public void declineAuth() {
        store.put(Bucket.META, AUTH_DECLINED, Bytes.EMPTY);
        isAuthDeclined = true;
    }

    /** For each member that autopilot has replaced, the peer URLs of its successor, unless an operator removed that. */
    public Map<Long, List<String>> replaced() {
        return Collections.unmodifiableMap(successorUrls);
    }

    /** Call before {@code member} is removed. What becomes of it also holds for the members that it succeeded. */
    public void removing(MemberRecord member, MemberChange removal) {
        List<Long> affected = new ArrayList<>(List.of(member.id()));
        successorUrls.forEach((id, urls) -> {
            if (!Collections.disjoint(urls, member.peerUrls())) {
                affected.add(id);
            }
        });
        for (long id : affected) {
            Bytes key = Bytes.utf8(REPLACED + Long.toHexString(id));
            if (removal.isReplacement()) {
                store.put(Bucket.META, key, Bytes.utf8(String.join("\n", removal.peerUrls())));
                successorUrls.put(id, removal.peerUrls());
            } else if (successorUrls.remove(id) != null) {
                store.delete(Bucket.META, key);
            }
        }
    }

    /**
     * The member whose word this store's hash is; 0 = not recorded. It is not replicated: a snapshot brings its
     * sender's, until the receiver has had its copy confirmed.
     */
    public long origin() {
        return origin;
    }

    /** For the applying thread; part of the next batch. */
    public void setOrigin(long memberId) {
        store.put(Bucket.META, ORIGIN, encode(memberId));
        origin = memberId;
    }

    static Bytes encode(long id) {
        return Bytes.utf8(HexFormat.of().toHexDigits(id));
    }

    static long id(@Nullable Bytes stored) {
        return stored == null ? 0 : Long.parseUnsignedLong(stored.utf8(), 16);
    }
}
