package dev.akkad.sim.world;

import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Coverage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/** Chooses the actors and the messages for the {@link Strikes} of a member's process. */
final class Striker {
    /** An idle member handles about a hundred messages a second. */
    private static final int MESSAGES_MAX = 100;

    private static final int ITS_MESSAGES_MAX = 5;

    /** Actors that a strike at a random moment would hardly ever meet. */
    private static final Set<String> SHORT_LIVED = Set.of("export", "overflow");

    /** Actors that get so few messages that a strike is usually replaced by the next before it meets one. */
    private static final Map<Long, String> QUIET = Map.of(1L, "membership", 2L, "reader-history");

    private final World world;
    private final SplittableRandom random;

    Striker(World world, SplittableRandom random) {
        this.world = world;
        this.random = random;
    }

    void spawned(SimMember member, String actor) {
        boolean isError = world.options().perMinute(Fault.STRIKE) == 0;
        boolean isOn = !isError || world.options().perMinute(Fault.STRIKE_ERROR) > 0;
        SimMember.Process process = member.process();
        if (isOn && process != null && SHORT_LIVED.contains(actor)) {
            process.strikes().after(1 + random.nextInt(2), actor, random.nextBoolean(), isError);
        } else if (isOn && process != null && isQuietVictim(actor)) {
            process.strikes().after(1, actor, random.nextBoolean(), isError);
        }
    }

    /** Only until its first strike, because one in every process could keep a member from ever serving. */
    private boolean isQuietVictim(String actor) {
        return actor.equals(QUIET.get(world.options().of(Setting.QUIET_VICTIM)))
                && world.tally().of(Coverage.STRUCK + actor) == 0;
    }

    static void strikeNext(SimMember member, String actor) {
        SimMember.Process process = member.process();
        if (process != null) {
            process.strikes().after(1, actor, false, false);
        }
    }

    void strikeAnyActor(SimMember member, boolean isError) {
        SimMember.Process process = member.process();
        if (process != null) {
            // A few actors handle most messages, so half of the strikes choose their target by name.
            List<String> names = process.strikes().names();
            boolean isNamed = random.nextBoolean() && !names.isEmpty();
            process.strikes()
                    .after(
                            1 + random.nextInt(isNamed ? ITS_MESSAGES_MAX : MESSAGES_MAX),
                            isNamed ? names.get(random.nextInt(names.size())) : null,
                            random.nextBoolean(),
                            isError);
        }
    }
}
