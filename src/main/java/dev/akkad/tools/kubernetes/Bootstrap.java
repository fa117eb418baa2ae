package dev.akkad.tools.kubernetes;

import dev.akkad.member.membership.recovery.Candidate;
import dev.akkad.member.membership.recovery.Evidence;
import dev.akkad.member.membership.recovery.Kin;
import dev.akkad.member.membership.recovery.RecoveryRules;
import java.util.Optional;
import java.util.Set;

/**
 * A request to begin the cluster anew with one member, which all others then join empty. Messages call it an order.
 *
 * @param incarnation the cluster's once this is complete; it is the time of the request, so later ones are higher
 * @param founder the name of that member's pod
 * @param isAutomatic whether the controller made it, and not an operator; the founder then refuses in any doubt
 * @param generation of the backup; 0 = not chosen
 * @param revision of the backup; 0 = the newest
 * @param directory of the survivor's volume
 * @param replaces whether it holds even if the cluster serves
 * @param discardsNewer whether it holds even if the backup has more than the survivor
 */
record Bootstrap(
        long incarnation,
        String founder,
        Source source,
        boolean isAutomatic,
        long generation,
        long revision,
        String directory,
        boolean replaces,
        boolean discardsNewer) {
    /** What the founder begins with. */
    enum Source {
        EMPTY,
        BACKUP,
        SURVIVOR
    }

    static Bootstrap automatic(long incarnation, String founder, Source source) {
        return new Bootstrap(incarnation, founder, source, true, 0, 0, DataDirectory.IN_PLACE, false, false);
    }

    /** Why it must not be carried out. {@code --replace} confirms whatever is seen, for this one order. */
    Optional<RecoveryRules.Refuse> refusal(Evidence seen) {
        Candidate data = Candidate.of(Kin.UNKNOWN, incarnation, Set.of());
        return RecoveryRules.decide(data, seen, /* isFirstLook= */ false, any -> replaces)
                        instanceof RecoveryRules.Refuse refuse
                ? Optional.of(refuse)
                : Optional.empty();
    }

    String describe() {
        return switch (source) {
            case EMPTY -> founder + " is to found an empty cluster";
            case BACKUP -> founder + " is to restore the backup";
            case SURVIVOR -> founder + " is to go on alone with its " + directory;
        };
    }
}
