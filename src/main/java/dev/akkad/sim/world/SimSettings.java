package dev.akkad.sim.world;

import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.runtime.settings.Announcing;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.sim.options.DataLoss;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.store.directory.Identity;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The flags of a simulated member, from the options of its run. */
public final class SimSettings {
    private static final int LEARNERS_MAX = 2;

    /** How often a leader that announces now and then decides anew. */
    private static final long COIN_NANOS = Duration.ofMillis(50).toNanos();

    private SimSettings() {}

    static MemberSettings of(World world, SimMember member, AutopilotSettings autopilot) {
        boolean founder = member.isFounder();
        Options options = world.options();

        List<MemberRecord> founding = founder ? world.founding() : List.of();
        boolean isForcedAlone = options.of(Setting.FORCED_ALONE) != 0 && founding.size() == 1 && member.starts() == 1;
        boolean isStrict = options.of(Setting.STRICT) != 0;
        MemberSettings.Reconfiguration reconfiguration = world.hasAutopilot()
                ? new MemberSettings.Reconfiguration(isStrict, 1, false, false, autopilot)
                : new MemberSettings.Reconfiguration(
                        isStrict,
                        LEARNERS_MAX + options.count(Setting.REPLICAS),
                        isForcedAlone || member.isForced(),
                        !founder && options.of(Setting.REPLICAS) > 0,
                        autopilot);
        return of(world, new Identity(SimMember.CLUSTER_ID, member.id(), member.name()), founding, reconfiguration);
    }

    public static MemberSettings of(
            World world, Identity member, List<MemberRecord> founding, MemberSettings.Reconfiguration reconfiguration) {
        Options options = world.options();
        Duration compareEvery = Duration.ofMillis(options.of(Setting.COMPARE_MILLIS));
        return new MemberSettings(
                member.name(),
                Path.of("simulated"),
                member.clusterId(),
                member.memberId(),
                founding,
                List.of("http://" + member.name() + ":2379"),
                new MemberSettings.Timing(
                                Duration.ofMillis(options.of(Setting.TICK_MILLIS)),
                                World.HEARTBEAT_TICKS,
                                options.count(Setting.ELECTION_TICKS),
                                Duration.ofMillis(options.of(Setting.PROGRESS_MILLIS)),
                                Duration.ofMinutes(1))
                        .with(options.of(Setting.FAST_FAILOVER) != 0, announcing(world)),
                world.bounds().limits(),
                new MemberSettings.AutoCompaction(
                        MemberSettings.AutoCompaction.Mode.PERIODIC, options.of(Setting.KEPT_MILLIS)),
                new MemberSettings.Maintenance(
                        compareEvery.toMillis() > 0 && (!world.hasAutopilot() || DataLoss.checksAtStart(options)),
                        compareEvery,
                        compareEvery,
                        options.count(Setting.COMPACTION_BATCH),
                        MemberSettings.Maintenance.COMPACTION_PAUSE,
                        0,
                        Duration.ofMillis(options.of(Setting.CHECKPOINT_MILLIS)),
                        Optional.empty()),
                AuthSettings.DEFAULT,
                reconfiguration);
    }

    private static Announcing announcing(World world) {
        return switch (world.options().count(Setting.ANNOUNCING)) {
            case 0 -> Announcing.NEVER;
            case 1 -> Announcing.WHERE_IT_GAINS;
            case 2 -> _ -> true;
            default ->
                _ -> new SplittableRandom(world.options().seed() * Integer.MAX_VALUE
                                + world.loop().nowNanos() / COIN_NANOS)
                        .nextBoolean();
        };
    }
}
