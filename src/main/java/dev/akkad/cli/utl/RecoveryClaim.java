package dev.akkad.cli.utl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.backup.Replay;
import dev.akkad.backup.storage.Storage;
import dev.akkad.input.FileText;
import dev.akkad.toolkit.parser.Failure;
import java.io.IOException;

/**
 * Notes in the backup which member is recovered from its newest generation. Two that were recovered while both were
 * stopped could not see each other, and would each serve.
 */
final class RecoveryClaim {
    private static final int NAME_BYTES_MAX = 1_024;

    private RecoveryClaim() {}

    /** @param givenUp the member whose earlier claim does not count */
    static void make(Replay replay, String member, String givenUp) throws Failure {
        Storage storage = replay.repository().storage();
        String prefix = "recovery-" + replay.catalog().newestGeneration() + "-";
        try {
            long claims = storage.list().keySet().stream()
                    .filter(name -> name.startsWith(prefix))
                    .count();
            String holder = claims == 0 ? "" : new String(storage.head(prefix + claims, NAME_BYTES_MAX), UTF_8);
            if (holder.equals(member)) {
                return;
            }
            if (claims > 0 && !holder.equals(givenUp)) {
                throw new Failure(
                                Failure.ERROR,
                                "the cluster has been recovered on " + holder + " already, which this member will join")
                        .withHint("akkadutl: only if the data of " + holder + " are gone again, add --instead-of "
                                + holder);
            }
            if (!storage.create(prefix + (claims + 1), out -> out.write(member.getBytes(UTF_8)))) {
                throw new Failure(Failure.ERROR, "another member is being recovered at this moment");
            }
        } catch (IOException e) { // A backup that can only be read must still bring the cluster back.
            replay.workspace()
                    .log("warning: cannot note the recovery in the backup, so nothing prevents a second one: "
                            + FileText.of(e));
        }
    }
}
