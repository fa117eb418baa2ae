package dev.akkad.member.client;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.base.heap.Budget;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.KeyValueCodec;
import dev.akkad.machine.mvcc.StoredKeyValues;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What one response takes of its call's {@link Reservation} while it consists of objects: first for the reader that
 * loads it, and then on its way to the transport, which counts the bytes that it makes of it. Not thread-safe.
 *
 * <p>Above the limit of {@link Budget#RESPONSES}, large responses are refused. Otherwise a few clients that request
 * everything and never read could exhaust the heap.
 */
public final class ResponseBudget implements ReadBudget {
    /** A response up to this size is never refused, because it fits in a client's flow-control window. */
    public static final int SMALL_BYTES = 16 * 1024;

    /** A response up to this size is part of what every call counts. */
    private static final int COVERED_BYTES = 1024;

    /** Readers contend on the pool's counter, so they reserve in steps. */
    private static final long STEP_BYTES = 256 * 1024;

    /** The loaded values, the protobuf message and its longer JSON text are in memory at the same time. */
    private static final int COPIES = 5;

    /** What refers to a shared value in the encoded response, with the beginning of the value. */
    private static final int SHARING_BYTES = 512;

    private final Supplier<Reservation> keeper;
    private final int copies;
    private final boolean isRefusable;
    private final long stepBytes;

    private @Nullable Reservation kept;
    private List<byte[]> shared = List.of();
    private long neededBytes;
    private long takenBytes;
    private long sharedBytes;

    /** @param isList whether it is sent in pieces, so that no copy of the whole is made */
    private ResponseBudget(Supplier<Reservation> keeper, boolean isList, boolean isRefusable, long stepBytes) {
        this.keeper = keeper;
        this.copies = isList ? 1 : COPIES;
        this.isRefusable = isRefusable;
        this.stepBytes = stepBytes;
    }

    /** @param keeper {@linkplain Reservation#keep keeps} the reservation; it is asked only for a large response */
    public static ResponseBudget forLoading(@Nullable Request request, Supplier<Reservation> keeper) {
        return new ResponseBudget(keeper, request instanceof Request.Range, true, STEP_BYTES);
    }

    /** Counts a response that is loaded, until {@link #giveBack}. Returns null if it is refused. */
    public static @Nullable ResponseBudget charge(Response response, Reservation call, boolean isRefusable) {
        ResponseBudget budget = new ResponseBudget(call::keep, response instanceof Response.Range, isRefusable, 0);
        if (budget.weigh(response) && (budget.neededBytes <= COVERED_BYTES || budget.reserve())) {
            return budget;
        }
        budget.giveBack();
        return null;
    }

    /** What a caller pays for the response who needs it as text, which is the most. */
    public static long bytes(Response response) {
        ResponseBudget budget = Objects.requireNonNull(charge(response, Reservation.unlimited(), false));
        long bytes = budget.neededBytes + budget.sharedBytes;
        budget.giveBack();
        return bytes;
    }

    /** Whether a response of this encoded size is paid for, or may be sent all the same. */
    public static boolean fits(Reservation call, long bytes) {
        return bytes <= SMALL_BYTES + call.bytes(Budget.RESPONSES) || call.hasRoom(Budget.RESPONSES, bytes);
    }

    @Override
    public boolean take(long bytes) {
        neededBytes += copies * bytes;
        // A response that is loaded already is reserved at once, when all of it has been weighed.
        return stepBytes == 0 || neededBytes <= SMALL_BYTES || reserve();
    }

    private boolean reserve() {
        if (neededBytes <= takenBytes) {
            return true;
        }
        long more = Math.max(neededBytes - takenBytes, stepBytes);
        if (neededBytes > SMALL_BYTES && !hasRoom(more)) {
            return false;
        }
        reservation().add(Budget.RESPONSES, more);
        takenBytes += more;
        return true;
    }

    /** A reader may use the headroom, because it soon gives back what it has taken. */
    private boolean hasRoom(long bytes) {
        return !isRefusable
                || (stepBytes > 0
                        ? reservation().pool().hasRoom(Budget.RESPONSES, bytes)
                        : reservation().hasRoom(Budget.RESPONSES, bytes));
    }

    @Override
    public boolean take(KeyValue kv) {
        byte[] array = kv.value().unsafeBacking();
        int length = kv.value().length();
        if (!take(OBJECT_BYTES + kv.key().length())) {
            return false;
        }
        if (length <= SizeLimits.COPIED_VALUE_BYTES_MAX) {
            return take(length);
        }
        // The same value may be listed so often that no message could hold it. A list checks its length itself.
        sharedBytes += length;
        boolean isTooLong = isRefusable && copies > 1 && sharedBytes + neededBytes > Integer.MAX_VALUE;
        if (isTooLong || (!reservation().pool().isShared(array) && !hasRoom(array.length))) {
            return false;
        }
        reservation().share(array);
        shared = shared.isEmpty() ? new ArrayList<>() : shared;
        shared.add(array);
        // A caller that gets the value as text needs a longer copy of its own.
        long textBytes = copies == 1 ? length * 4L / 3 : length * (COPIES - 1L) / COPIES;
        return take(reservation().sharesValues() ? SHARING_BYTES : textBytes);
    }

    /** What to {@link #take} for an element of a list: an object with contents of this length. */
    public static long elementBytes(int length) {
        return OBJECT_BYTES / 2 / COPIES + length;
    }

    private <T> boolean takeEach(Iterable<T> list, ToIntFunction<T> length) {
        long bytes = 0;
        for (T each : list) {
            bytes += elementBytes(length.applyAsInt(each));
        }
        return take(bytes);
    }

    private boolean weigh(Response response) {
        return switch (response) {
            case Response.Range range -> takeRange(range);
            case Response.Put put -> put.prevKv() == null || take(put.prevKv());
            case Response.DeleteRange delete -> takeAll(delete.prevKvs());
            case Response.Txn txn -> takeTxn(txn);
            case Response.LeaseTimeToLive lease -> takeEach(lease.keys(), Bytes::length);
            case Response.LeaseLeases all -> takeEach(all.ids(), _ -> Long.BYTES);
            case Response.Alarm all -> takeEach(all.alarms(), _ -> Long.BYTES);
            case Response.Names all -> takeEach(all.names(), String::length);
            case Response.Permissions role ->
                takeEach(
                        role.permissions(),
                        each -> each.key().length() + each.end().length());
            case Response.Members all ->
                takeEach(all.members(), each -> each.toString().length());
            case Response.Authenticated login -> take(login.token().length());
            case Response.AuthStatus _,
                    Response.Compact _,
                    Response.LeaseGrant _,
                    Response.LeaseRevoke _,
                    Response.LeaseKeepAlive _,
                    Response.HashKv _,
                    Response.Hash _,
                    Response.Standby _,
                    Response.Done _ -> take(OBJECT_BYTES);
        };
    }

    private boolean takeRange(Response.Range range) {
        return range.parts().isEmpty()
                ? takeAll(range.kvs())
                : take(range.parts().heldBytes());
    }

    private boolean takeAll(List<KeyValue> kvs) {
        if (kvs instanceof StoredKeyValues stored) {
            long rest = stored.heldBytes();
            for (Bytes record : stored.recordsAbove(SizeLimits.COPIED_VALUE_BYTES_MAX)) {
                rest -= record.length();
                if (!take(KeyValueCodec.decode(record))) {
                    return false;
                }
            }
            return take(rest);
        }
        for (KeyValue kv : kvs) {
            if (!take(kv)) {
                return false;
            }
        }
        return true;
    }

    private boolean takeTxn(Response.Txn txn) {
        for (Response each : txn.responses()) {
            if (!take(OBJECT_BYTES / 2) || !weigh(each)) {
                return false;
            }
        }
        return true;
    }

    private Reservation reservation() {
        if (kept == null) {
            kept = keeper.get();
        }
        return kept;
    }

    @Override
    public void giveBack() {
        if (kept != null) {
            shared.forEach(kept::unshare);
            kept.add(Budget.RESPONSES, -takenBytes);
            kept.letGo();
        }
        kept = null;
        shared = List.of();
        neededBytes = 0;
        takenBytes = 0;
        sharedBytes = 0;
    }
}
