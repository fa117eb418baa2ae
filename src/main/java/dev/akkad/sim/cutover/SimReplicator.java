package dev.akkad.sim.cutover;

import dev.akkad.machine.auth.Accounts;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState.Mode;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.World;
import java.util.List;
import java.util.SplittableRandom;

/** Copies the {@link OtherCluster} to the standby. Its batches overlap, leave gaps, and arrive late or twice. */
final class SimReplicator {
    private static final int PAUSE_MILLIS_MAX = 120;
    private static final int DELAY_MILLIS_MAX = 5000;
    private static final int BATCH_MAX = 20;

    private final World world;
    private final StandbyModel model;
    private final OtherCluster source;
    private final SplittableRandom random;
    private long reached = 1;

    SimReplicator(World world, StandbyModel model, OtherCluster source, int place) {
        this.world = world;
        this.model = model;
        this.source = source;
        this.random = world.options().stream("follower " + place);
    }

    void start() {
        if (!world.isWorking()) {
            return;
        }
        if (model.mode() == Mode.STANDBY) {
            StandbyRequest.Change change = next(model.stateId());
            send(change);
            if (random.nextInt(4) == 0) {
                world.laterMillis(random.nextInt(DELAY_MILLIS_MAX), () -> send(change));
            }
        }
        if (random.nextInt(4) == 0) {
            sendOutdated();
        }
        world.laterMillis(random.nextInt(PAUSE_MILLIS_MAX), this::start);
    }

    private StandbyRequest.Change next(long stateId) {
        return switch (random.nextInt(8)) {
            case 0 ->
                new StandbyRequest.CopyCompaction(stateId, source.machine().compactRevision());
            case 1 -> new StandbyRequest.CopyAccounts(stateId, source.machine().accounts());
            default -> source.batch(stateId, reached + random.nextInt(-3, 3), random.nextInt(BATCH_MAX));
        };
    }

    /** Changes that the source never made, under an earlier state id or that of a state without a replicator. */
    private void sendOutdated() {
        boolean isFollowed = model.mode() == Mode.STANDBY || model.mode() == Mode.HELD;
        long stateId = model.stateId() - random.nextInt(isFollowed ? 1 : 0, 4);
        Accounts accounts = source.machine().accounts();
        long revision = source.machine().revision();
        StandbyRequest.Replayed put = new StandbyRequest.Replayed(List.of((Request.Op) Stage.put("k0", 1, 0)), 0);
        StandbyRequest.Change change = switch (random.nextInt(4)) {
            case 0 -> new StandbyRequest.CopyCompaction(stateId, revision);
            case 1 -> new StandbyRequest.CopyAccounts(stateId, accounts.at(accounts.revision() + 1));
            default -> new StandbyRequest.Replay(stateId, List.of(), revision + 1, List.of(put), List.of());
        };
        world.clientNetwork().askAny(random, new Question.Submit(change), outcome -> {
            if (outcome instanceof Outcome.Done) {
                world.unsafe("the cluster accepted a %s from an outdated replicator, which named the state %d"
                        .formatted(change.getClass().getSimpleName(), stateId));
            } else {
                world.tally().count("outdated changes refused");
            }
        });
    }

    private void send(StandbyRequest.Change change) {
        world.clientNetwork().askAny(random, new Question.Submit(change), outcome -> {
            if (outcome instanceof Outcome.Done done) {
                reached = Math.max(reached, done.response().revision());
                world.tally().count("copied: " + change.getClass().getSimpleName());
            }
        });
    }
}
