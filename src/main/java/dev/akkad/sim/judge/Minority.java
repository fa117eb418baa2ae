package dev.akkad.sim.judge;

import dev.akkad.sim.world.SimMember;
import dev.akkad.sim.world.World;
import java.util.function.BiConsumer;

/** The fault that a minority keeps after all other faults are healed, while the majority must serve. */
@SuppressWarnings("ImmutableEnumChecker") // stateless functions
public enum Minority {
    /** Their processes have ended. */
    DEAD("no process on", (world, member) -> member.crash()),
    /** Their disks hang; they keep sending messages. */
    HANGING("a hanging disk on", (world, member) -> member.trouble().stall(Long.MAX_VALUE / 2)),
    /** Their disks are full. */
    FULL("a full disk on", (world, member) -> member.trouble().fill(true)),
    /** They send but do not receive. */
    DEAF("no message reaching", (world, member) -> world.network().cutTo(member.id())),
    /** They receive but do not send. */
    MUTE("no message leaving", (world, member) -> world.network().cutFrom(member.id())),
    /** Their stores refuse writes; their journals work. */
    STUCK("a store that refuses writes on", (world, member) -> member.trouble().stickStore(true));

    private final String text;
    private final BiConsumer<World, SimMember> harm;

    Minority(String text, BiConsumer<World, SimMember> harm) {
        this.text = text;
        this.harm = harm;
    }

    /** The words before the members' names. */
    String text() {
        return text;
    }

    public void harm(World world, SimMember member) {
        harm.accept(world, member);
    }
}
