package dev.akkad.store.state;

import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.machine.mvcc.Revision;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Lets readers of one large record get the same array for as long as any of them holds it. Thread-safe. */
final class WeakValues {
    private static final int SLOTS = 1024;

    private record Slot(Revision revision, WeakReference<byte[]> array, int offset, int length) {}

    private final AtomicReferenceArray<@Nullable Slot> slots = new AtomicReferenceArray<>(SLOTS);

    @Nullable
    Bytes find(Revision revision) {
        Slot slot = slots.get(indexOf(revision));
        if (slot == null || !slot.revision().equals(revision)) {
            return null;
        }
        byte[] array = slot.array().get();
        return array == null ? null : Bytes.wrap(array).slice(slot.offset(), slot.offset() + slot.length());
    }

    /** Returns the record. */
    Bytes offer(Revision revision, Bytes record) {
        if (record.length() > SizeLimits.COPIED_VALUE_BYTES_MAX) {
            var array = new WeakReference<>(record.unsafeBacking());
            slots.set(indexOf(revision), new Slot(revision, array, record.offset(), record.length()));
        }
        return record;
    }

    private static int indexOf(Revision revision) {
        return (int) (31 * revision.main() + revision.sub()) & (SLOTS - 1);
    }
}
