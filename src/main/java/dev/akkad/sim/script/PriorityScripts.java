package dev.akkad.sim.script;

import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.sim.world.SimMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code Script}s about {@code --leader-priority}, without {@code --autopilot}. */
public final class PriorityScripts {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private PriorityScripts() {}

    public static void moveAndHandOver(Stage stage) {
        SimMember plain = stage.leader();
        SimMember low = stage.followers().get(0);
        SimMember high = stage.followers().get(1);
        stage.restart(low, priority(-1));
        stage.restart(high, priority(1));
        high.keepBusy(MINUTE.toNanos());
        stage.ask(plain, Stage.put("k0", 1, 0));
        stage.pass(Duration.ofSeconds(115));
        stage.expect("a member that lagged within the last minute does not lead", plain.leads());
        stage.await("a leader without flags yields to a higher priority", high::leads);

        stage.pass(Duration.ofSeconds(5));
        stage.on(high, () -> {
            var unused = high.node().handOver();
        });
        stage.await("a hand-over goes to the next priority", stage.world.electionTimeout(), plain::leads);

        stage.moveLeader(low);
        plain.crash();
        stage.pass(MINUTE.multipliedBy(9));
        stage.expect("an operator's choice stands for ten minutes", low.leads());
        stage.await("the preferred member leads again", MINUTE.multipliedBy(2), high::leads);
    }

    public static void crashWheneverLeading(Stage stage) {
        SimMember preferred = stage.followers().get(0);
        List<SimMember> others = List.of(stage.leader(), stage.followers().get(1));
        stage.restart(preferred, priority(1));
        long end = stage.world.loop().nowNanos() + Duration.ofHours(1).toNanos();
        int transfers = 0;
        stage.world.loop().run(end, preferred::leads);
        while (preferred.leads()) {
            stage.expect("an hour has at most five transfers", ++transfers <= 5);
            stage.pass(Duration.ofSeconds(2));
            preferred.crash();
            others.forEach(member -> stage.restart(member, AutopilotSettings.OFF));
            preferred.start();
            stage.world.loop().run(end, preferred::leads);
        }
        stage.expect("the preferred member is tried after 1, 2, 4, 8 and 16 minutes", transfers == 5);
    }

    static AutopilotSettings priority(int priority) {
        return new AutopilotSettings(
                false,
                0,
                Map.of(),
                Duration.ZERO,
                priority,
                List.of(),
                AutopilotSettings.GRACE,
                Optional.empty(),
                false);
    }
}
