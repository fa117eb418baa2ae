package dev.akkad.store;

import java.io.IOException;
import java.util.Arrays;

/** A view with one record added or replaced. */
final class AmendedView implements StoreView {
    private final StoreView view;
    private final byte[] key;
    private final byte[] value;
    private boolean isReached;
    private boolean isShown;
    private boolean hasRecord;

    AmendedView(StoreView view, byte[] key, byte[] value) {
        this.view = view;
        this.key = key;
        this.value = value;
    }

    @Override
    public StoreFormat.Meta meta() {
        return view.meta();
    }

    @Override
    public boolean next() throws IOException {
        // While the amended record is shown, the view stands at its successor, or at the record that it replaces.
        if (!isShown || hasRecord && Arrays.equals(view.key(), key)) {
            hasRecord = view.next();
        }
        isShown = !isReached && (!hasRecord || Arrays.compareUnsigned(view.key(), key) >= 0);
        isReached |= isShown;
        return isShown || hasRecord;
    }

    @Override
    public byte[] key() {
        return isShown ? key : view.key();
    }

    @Override
    public byte[] value() {
        return isShown ? value : view.value();
    }

    @Override
    public void rewind() throws IOException {
        view.rewind();
        isReached = false;
        isShown = false;
    }

    @Override
    public void close() throws IOException {
        view.close();
    }
}
