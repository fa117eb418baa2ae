package dev.akkad.sim.world;

import dev.akkad.machine.request.Request;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import java.util.SplittableRandom;

/** A client that compacts now and then, near the latest revision. */
public final class Compactor {
    private static final int KEPT_MAX = 30;
    private static final int PHYSICAL_BATCH_MIN = 10;

    private final World world;
    private final SplittableRandom random;
    private long asked;

    Compactor(World world) {
        this.world = world;
        this.random = world.options().stream("compactor");
    }

    void start() {
        if (world.options().of(Setting.COMPACT_MILLIS) > 0) {
            pause();
        }
    }

    /** The highest revision that it has requested a compaction for. */
    long asked() {
        return asked;
    }

    /** Records a compaction that another client has requested. */
    public void expect(long revision) {
        asked = Math.max(asked, revision);
    }

    private void pause() {
        long mean = world.options().of(Setting.COMPACT_MILLIS);
        world.laterMillis(1 + random.nextLong(2 * mean), this::compact);
    }

    private void compact() {
        if (!world.isWorking()) {
            return;
        }
        long last = world.revisions().last();
        compactTo(random.nextInt(3) == 0 ? last : last - random.nextInt(KEPT_MAX));
        pause();
    }

    void compactTo(long revision) {
        if (revision > 0) {
            asked = Math.max(asked, revision);
            SimMember member = world.randomMember(random);
            // With tiny batches a physical compaction may legitimately outlast the request's time-out.
            boolean isPhysical =
                    random.nextBoolean() && world.options().of(Setting.COMPACTION_BATCH) >= PHYSICAL_BATCH_MIN;
            Request request = new Request.Compact(revision, isPhysical);
            world.clientNetwork()
                    .ask(
                            member,
                            new Question.Submit(request),
                            outcome -> world.tally().count("compactions answered"),
                            () -> {});
        }
    }
}
