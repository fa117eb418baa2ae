package dev.akkad.cli.utl;

import dev.akkad.backup.storage.WitnessFile;
import dev.akkad.input.FileText;
import dev.akkad.member.witness.WitnessClient;
import dev.akkad.toolkit.parser.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Fences a pair's witness for {@code recover}. One old member could otherwise return, take over, and serve beside the
 * recovered cluster.
 *
 * @param file the member's {@code --witness-file}
 * @param isOptional {@code --force-without-fence}
 */
record RecoveryFence(Path file, boolean isOptional) {
    void write(Consumer<String> report) throws Failure {
        try {
            fence();
            report.accept("fenced the witness, so no member of the former pair can go on alone");
        } catch (IOException e) {
            String text = "cannot fence the witness: " + FileText.of(e);
            if (!isOptional) {
                throw Failure.error(text)
                        .withHint("akkadutl: nothing was recovered; repair the witness, or stop the former members"
                                + " for good and add --force-without-fence");
            }
            report.accept("warning: " + text + ". No former member may ever start on its old data.");
            report.accept("Start this member with force-without-fence: true in its settings,"
                    + " and remove that when the pair is healthy.");
        }
    }

    private void fence() throws Failure, IOException {
        WitnessClient witness = new WitnessClient(WitnessFile.open(file));
        try {
            // A backup does not know the witness's id, so no particular marker can be demanded.
            if (witness.list().join().names().isEmpty()) {
                throw new IOException("it is empty, so it may be a bare mount point or the wrong bucket");
            }
            witness.fenceAll(Set.of()).join();
        } catch (CompletionException e) {
            throw new IOException(WitnessClient.textOf(e), e);
        }
    }
}
