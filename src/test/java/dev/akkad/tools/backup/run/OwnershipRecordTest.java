package dev.akkad.tools.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.DecisionRecord;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.run.Ownership.Attempt;
import dev.akkad.tools.backup.run.Ownership.Decision;
import dev.akkad.tools.backup.run.Ownership.Granted;
import dev.akkad.tools.backup.run.Ownership.Keys;
import dev.akkad.tools.backup.run.Ownership.Refused;
import dev.akkad.tools.backup.run.Ownership.Wait;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Holds {@link Ownership} against what {@code Continuity.find} decided at commit b57a0479, with storage in memory, a
 * stub for the cluster and a fake clock. The record has a word for each {@link DrawnTarget}, and a letter for each
 * attempt. A capital means that the attempt compared the cluster's keys.
 *
 * <pre>
 * c  continues the generation    w  waits for the owner    r  waits for a process with other recipients
 * b  begins a generation         a  the owner is alive     o  its recipients are outdated
 * s  is refused as a stranger
 * </pre>
 *
 * <p>The record is wrong in one respect: after a wait for recipients, that commit no longer asked whether the cluster
 * is a stranger.
 */
class OwnershipRecordTest {
    private static final long OWN_RECIPIENTS = 7;
    private static final Pattern STRANGER_CHECK_AFTER_RECIPIENTS = Pattern.compile("(r+)[sSBWA].*");

    private final Set<Decision> decisions = new HashSet<>();

    @Test
    void decidesAsRecorded() throws IOException {
        List<String> recorded =
                DecisionRecord.read("owners").stream().flatMap(List::stream).toList();
        Random random = new Random(92);
        int corrected = 0;
        for (int i = 0; i < recorded.size(); i++) {
            DrawnTarget target = DrawnTarget.draw(random);
            String word = new Connection(target).word();
            Matcher late = STRANGER_CHECK_AFTER_RECIPIENTS.matcher(word);
            if (late.matches()) {
                assertThat(recorded.get(i)).as("case %d: %s", i, target).matches(late.group(1) + "[bwa].*");
                corrected++;
            } else {
                assertThat(word).as("case %d: %s", i, target).isEqualTo(recorded.get(i));
            }
        }
        assertThat(corrected).isEqualTo(89);
        assertThat(recorded).hasSize(5000);
        assertThat(String.join("", recorded)).contains("c", "b", "w", "a", "s", "r", "o", "B", "W", "A", "S");
        assertThat(decisions).contains(Granted.values()).contains(Refused.values());
    }

    /** Asks in the order of {@link Continuity}, and remembers what {@link Succession} does. */
    private final class Connection {
        private final DrawnTarget target;
        private final List<Origin> former = new ArrayList<>();
        private Keys keys = Keys.NOT_COMPARED;
        private Optional<Wait> awaited = Optional.empty();
        private Instant timer = Instant.MAX;

        Connection(DrawnTarget target) {
            this.target = target;
            target.generations().forEach(header -> former.add(0, Origin.of(header)));
        }

        String word() {
            StringBuilder word = new StringBuilder();
            for (DrawnTarget.Step step : target.steps()) {
                char letter = attempt(step);
                word.append(letter);
                if ("wWr".indexOf(letter) < 0) {
                    break;
                }
            }
            return word.toString();
        }

        private char attempt(DrawnTarget.Step step) {
            Ownership found = new Ownership(
                    OwnershipTest.catalog(former.size(), step.beats()),
                    target.recordFor(OWN_RECIPIENTS),
                    target.cluster());
            Instant now = step.now();
            Attempt attempt = new Attempt(
                    DrawnTarget.OWN_PROCESS, target.flags(), target.wasGranted(), now, awaited, !now.isBefore(timer));
            Decision recipients = follow(found.mayEncryptTo(OWN_RECIPIENTS, attempt), now);
            if (!(recipients instanceof Granted)) {
                return recipients instanceof Wait ? 'r' : 'o';
            }
            Optional<Origin> ofLastObject = former.stream()
                    .findFirst()
                    .map(newest -> Origin.of(newest.header().build()));
            if (ofLastObject.filter(found::mayContinue).isPresent() && target.endMatches()) {
                return 'c';
            }
            Instant written = former.isEmpty() ? Instant.EPOCH : target.written();
            Decision decision = found.mayBegin(former, written, keys, attempt);
            if (!(decision instanceof Ownership.CompareKeys)) {
                return letter(follow(decision, now));
            }
            // An empty target has no changes with which keys could agree.
            keys = target.keysMatch() && !former.isEmpty() ? Keys.FROM_THE_BACKUP : Keys.OTHER;
            return Character.toUpperCase(letter(follow(found.mayBegin(former, written, keys, attempt), now)));
        }

        private Decision follow(Decision decision, Instant now) {
            decisions.add(decision);
            if (decision instanceof Wait wait && !awaited.equals(Optional.of(wait))) {
                awaited = Optional.of(wait);
                timer = now.plus(wait.silence());
            }
            return decision;
        }
    }

    private static char letter(Decision decision) {
        if (decision instanceof Refused) {
            return decision == Refused.STRANGER ? 's' : 'a';
        }
        return decision instanceof Wait ? 'w' : 'b';
    }
}
