package dev.akkad.tools.cli.utl;

import dev.akkad.store.ReadProgress;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Progress;
import java.util.function.LongSupplier;

/** Progress bars of a restore. Close them before printing anything else. */
public final class RestoreBars implements ReadProgress, AutoCloseable {
    private final Progress verifying;
    private final Progress copying;

    /** @param nanoClock monotonic */
    public RestoreBars(Io io, LongSupplier nanoClock) {
        // The titles have the same length, so the second bar overwrites the first.
        this.verifying = new Progress(io, "verifying", nanoClock);
        this.copying = new Progress(io, "restoring", nanoClock);
    }

    @Override
    public void at(Phase phase, long doneBytes, long totalBytes) {
        (phase == Phase.VERIFYING ? verifying : copying).at(doneBytes, totalBytes);
    }

    @Override
    public void close() {
        verifying.end();
        copying.end();
    }
}
