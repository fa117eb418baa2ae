package dev.akkad.sim;

import java.util.function.BiConsumer;

/** What may be wrong with members that no majority needs, after everything else was healed. */
@SuppressWarnings("ImmutableEnumChecker") // functions without a state
enum Minority {
    /** Their processes have ended. */
    DEAD((world, member) -> member.crash()),
    /** Their disks never finish what they begin; they go on talking. */
    HANGING((world, member) -> member.trouble().stall(Long.MAX_VALUE / 2)),
    /** Their disks have no room. */
    FULL((world, member) -> member.trouble().fill(true)),
    /** The others hear them, they hear nobody. */
    DEAF((world, member) -> world.network().cutTo(member.id())),
    /** They hear the others, and nobody hears them. */
    MUTE((world, member) -> world.network().cutFrom(member.id())),
    /** Their stores take no writes; their journals do. */
    STUCK((world, member) -> member.trouble().stickStore(true));

    private final BiConsumer<World, SimMember> harm;

    Minority(BiConsumer<World, SimMember> harm) {
        this.harm = harm;
    }

    void harm(World world, SimMember member) {
        harm.accept(world, member);
    }
}
