package dev.akkad.tools.cli.utl;

import dev.akkad.base.Bytes;
import dev.akkad.base.input.GoText;
import dev.akkad.store.table.Salvage;
import java.io.PrintStream;
import java.nio.file.Path;

/** Prints what {@code snapshot save --salvage} leaves out. */
final class SalvageReport implements Salvage.Listener {
    private final PrintStream out;
    private long records;
    private long gaps;

    SalvageReport(PrintStream out) {
        this.out = out;
    }

    @Override
    public void leftOut(Bytes key, long revision, boolean isDamaged) {
        records++;
        out.println("left out " + GoText.quote(key.unsafeArray()) + " at revision " + revision
                + (isDamaged ? ": damaged" : ": a later version is damaged"));
    }

    @Override
    public void unreadable(Path table, long fromRevision) {
        gaps++;
        out.println("left out unknown keys at or after revision " + fromRevision + " in " + table
                + "; they may have an earlier value, or exist although they were deleted");
    }

    void summarize() {
        out.println(
                records + gaps == 0
                        ? "nothing was left out"
                        : "records left out: %d, unreadable places: %d".formatted(records, gaps));
    }
}
