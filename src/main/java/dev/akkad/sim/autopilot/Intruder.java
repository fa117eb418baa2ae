package dev.akkad.sim.autopilot;

import dev.akkad.member.membership.join.Pilot;
import dev.akkad.sim.world.MemberPilot;
import dev.akkad.sim.world.PilotHost;
import dev.akkad.sim.world.Volume;
import dev.akkad.sim.world.World;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.memory.Disk;
import dev.akkad.store.memory.DiskListener;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A process with an empty disk that asks to join beside the members' own: a twin with a member's flags, or a stranger
 * without the secret. If it is given an id it never runs a member, as if it were cut off from then on.
 */
final class Intruder extends PilotHost {
    private final Volume volume = new Volume(new Disk(new DiskListener() {}));
    private final boolean mayJoin;

    private Intruder(World world, String label, long address, Pilot.Flags flags, boolean mayJoin) {
        super(world, label, address, flags);
        this.mayJoin = mayJoin;
    }

    /** @param mayJoin whether the member's URL will ever lead to it */
    static Intruder twinOf(MemberPilot original, boolean mayJoin) {
        Pilot.Flags flags = original.flags();
        return new Intruder(original.world, "twin of " + flags.name(), original.address(), flags, mayJoin);
    }

    /** At an address of its own, which does lead to it. */
    static Intruder stranger(MemberPilot near, String name) {
        List<String> urls = List.of("http://stranger:2380");
        Intruder stranger = new Intruder(
                near.world, "stranger", near.address(), flags(near.world, name, urls, Optional.empty()), false);
        near.world.joins().point(urls, stranger);
        return stranger;
    }

    @Override
    public Volume volume() {
        return volume;
    }

    @Override
    public void assign(Optional<Identity> identity) {
        if (!mayJoin || identity.isEmpty()) {
            unsafe("is let in");
        }
        identity.ifPresent(joined -> world.joins().took(joined.memberId(), "a twin"));
        world.tally().count("twins admitted");
    }

    @Override
    public void startMember(Map<String, Long> nonces) {
        // It stays silent.
    }

    @Override
    public void stopMember(Pilot.Task then) {
        throw new IllegalStateException("it runs no member");
    }

    @Override
    public void setAside() {
        throw new IllegalStateException("it has no files");
    }

    @Override
    public void exitAsRemoved() {
        unsafe("exits as removed, but never was a member");
    }

    @Override
    public void gaveUp(IOException why) {
        unsafe("gives up: " + why.getMessage());
    }
}
