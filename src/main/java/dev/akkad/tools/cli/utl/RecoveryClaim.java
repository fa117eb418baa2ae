package dev.akkad.tools.cli.utl;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.input.FileText;
import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;

/**
 * Notes in the backup which member is recovered from its newest generation. Two that were recovered while both were
 * stopped could not see each other, and would each serve.
 */
final class RecoveryClaim {
    private static final int NAME_BYTES_MAX = 1_024;

    private RecoveryClaim() {}

    /** Refuses as {@link #make} would, and writes nothing. */
    static void requireFree(Replay replay, String member, String givenUp) throws Failure, IOException {
        var unused = freeName(replay, member, givenUp);
    }

    /** @param givenUp the member whose earlier claim does not count */
    static void make(Replay replay, String member, String givenUp) throws Failure {
        try {
            String name = freeName(replay, member, givenUp);
            if (!replay.repository().storage().create(name, out -> out.write(member.getBytes(UTF_8)))) {
                throw Failure.error("another member is being recovered at this moment");
            }
        } catch (IOException e) { // A backup that can only be read must still bring the cluster back.
            replay.workspace()
                    .log("warning: cannot note the recovery in the backup, so nothing prevents a second one: "
                            + FileText.of(e));
        }
    }

    /** It changes with each recovery. */
    static String nextName(Replay replay) throws IOException {
        return prefix(replay) + (count(replay) + 1);
    }

    private static String freeName(Replay replay, String member, String givenUp) throws Failure, IOException {
        long claims = count(replay);
        Storage storage = replay.repository().storage();
        String holder = claims == 0 ? member : new String(storage.head(prefix(replay) + claims, NAME_BYTES_MAX), UTF_8);
        if (!holder.equals(member) && !holder.equals(givenUp)) {
            throw Failure.error("the cluster has been recovered on " + holder + " already, which this member will join")
                    .withHint(
                            "akkadutl: only if the data of " + holder + " are gone again, add --instead-of " + holder);
        }
        return prefix(replay) + (claims + 1);
    }

    private static long count(Replay replay) throws IOException {
        return replay.repository().storage().list().keySet().stream()
                .filter(name -> name.startsWith(prefix(replay)))
                .count();
    }

    private static String prefix(Replay replay) {
        return "recovery-" + replay.catalog().newestGeneration() + "-";
    }
}
