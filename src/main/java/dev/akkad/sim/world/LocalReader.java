package dev.akkad.sim.world;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.sim.workload.Question;
import java.util.SplittableRandom;

/**
 * Sends serializable reads, which a member answers from its own state: to each member as it starts, and now and then
 * to any. Checks that no member's revision goes back, and that a new member has what was committed before it came.
 */
public final class LocalReader {
    public static final Question READ = new Question.Submit(
            new Request.Range(KeyRange.single(Bytes.utf8("k0")), 0, true, Request.RangeOptions.DEFAULT));

    private static final long PAUSE_MILLIS = 200;

    private final World world;
    private final SplittableRandom random;

    public LocalReader(World world) {
        this.world = world;
        this.random = world.options().stream("local reader");
    }

    public void start() {
        world.whenStarted(member -> read(member, "reads answered by a starting member"));
        readAnywhere();
    }

    private void readAnywhere() {
        read(world.randomMember(random), "serializable reads answered");
        if (world.isWorking()) {
            world.laterMillis(PAUSE_MILLIS, this::readAnywhere);
        }
    }

    private void read(SimMember member, String counter) {
        long lowest = member.lowestRevision();
        world.clientNetwork()
                .ask(
                        member,
                        READ,
                        outcome -> {
                            if (outcome instanceof Outcome.Done done) {
                                world.tally().count(counter);
                                check(member, done.response().revision(), lowest);
                            }
                        },
                        () -> {});
    }

    private void check(SimMember member, long revision, long lowest) {
        if (revision < lowest) {
            world.unsafe("%s went back in time: it answered a read at revision %d, although it must know revision %d"
                    .formatted(member.name(), revision, lowest));
        }
    }
}
