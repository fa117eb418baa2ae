package dev.akkad.sim.world;

import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.sim.loop.Host;
import dev.akkad.sim.options.Setting;
import dev.akkad.store.records.CheckpointStore;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Lets it take time when one member opens its store or adopts a snapshot. */
final class StoreOpenings {
    /** Opening a store costs between one and this many disk accesses. */
    private static final int ACCESSES_MAX = 20;

    private final World world;
    private final SimMember member;
    private final SplittableRandom random;
    private long adoptedNanos;
    private long nextDelayNanos;

    StoreOpenings(World world, SimMember member, SplittableRandom random) {
        this.world = world;
        this.member = member;
        this.random = random;
    }

    /** When the store of the last adopted snapshot is open. */
    long adoptedNanos() {
        return adoptedNanos;
    }

    void delayNext(Duration time) {
        nextDelayNanos = time.toNanos();
    }

    /** The time of one opening, beyond its disk accesses. */
    long drawNanos() {
        long scripted = nextDelayNanos;
        nextDelayNanos = 0;
        return scripted
                + random.nextLong(
                        1 + TimeUnit.MILLISECONDS.toNanos(world.options().of(Setting.OPENING_MILLIS)));
    }

    MemberPorts.StoreSource of(SimMember.Process process) {
        return new MemberPorts.StoreSource() {
            @Override
            public CheckpointStore open() throws IOException {
                CheckpointStore store = process.directory().openStore();
                takeTime(process.host());
                return store;
            }

            @Override
            public void adopt(long index) throws IOException {
                process.directory().adopt(index);
                world.tell("adopt", member.name(), () -> "snapshot at " + index);
                takeTime(process.host());
                adoptedNanos = process.host()
                        .freeAt(SimMember.KEYSPACE_DISPATCHER, world.loop().nowNanos());
            }
        };
    }

    private void takeTime(Host host) {
        int accesses = 1 + random.nextInt(ACCESSES_MAX);
        for (int i = 0; i < accesses; i++) {
            world.loop().holdUp(host, SimMember.KEYSPACE_DISPATCHER);
        }
        member.keepBusy(drawNanos());
    }
}
