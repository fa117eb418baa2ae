package dev.akkad.sim.script;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.SimMember;
import dev.akkad.store.memory.DiskFaults.File;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/** The {@code Script}s in which the autopilot ends NOSPACE. */
public final class SpaceScripts {
    private static final Duration RETENTION = Duration.ofSeconds(30);
    private static final AutopilotSettings FLAGS = new AutopilotSettings(
            true, 0, Map.of(), RETENTION, 0, List.of(), AutopilotSettings.GRACE, Optional.empty(), false);
    private static final int PUTS_MAX = 1000;

    private SpaceScripts() {}

    public static void fillTheQuota(Stage stage) {
        stage.world.members().forEach(member -> stage.restart(member, FLAGS));
        fill(stage, put -> "history");
        stage.pass(RETENTION.minusSeconds(5));
        stage.expect("history within the retention keeps the alarm", isAlarmed(stage));
        stage.moveLeader(stage.followers().get(0));
        stage.await("a new leader compacts without waiting anew", RETENTION, () -> !isAlarmed(stage));

        int keys = fill(stage, put -> "live" + put);
        stage.pass(RETENTION.multipliedBy(2));
        stage.expect("live data keep the alarm", isAlarmed(stage));
        for (int i = 0; i < keys; i++) {
            Request delete = new Request.DeleteRange(KeyRange.single(Bytes.utf8("live" + i)), false);
            stage.expect("no key was lost", ((Response.DeleteRange) stage.ask(stage.leader(), delete)).deleted() == 1);
        }
        awaitPuts(stage, "deleting keys ends the alarm");
    }

    public static void fillADisk(Stage stage) {
        stage.world.members().forEach(member -> stage.restart(member, FLAGS));
        SimMember full = stage.followers().get(0);
        full.trouble().fill(File.STORE);
        stage.await("a full disk raises the alarm", () -> isAlarmed(stage));
        stage.pass(RETENTION);
        full.trouble().fill(false);
        stage.pass(Duration.ofSeconds(9));
        stage.expect("the alarm outlasts the shortage", isAlarmed(stage));
        awaitPuts(stage, "free space ends the alarm");

        full.trouble().fill(File.STORE);
        stage.await("a full disk raises the alarm again", () -> isAlarmed(stage));
        full.crash();
        stage.pass(RETENTION);
        stage.expect("a silent member keeps its alarm", isAlarmed(stage));
        stage.remove(full);
        awaitPuts(stage, "the removal ends the alarm");
    }

    /** @return how many puts were accepted */
    private static int fill(Stage stage, IntFunction<String> keys) {
        for (int put = 0; ; put++) {
            stage.expect("the quota is reached", put < PUTS_MAX);
            List<Outcome> answer = stage.send(stage.leader(), new Question.Submit(Stage.put(keys.apply(put), 500, 0)));
            stage.await("a put is answered", () -> !answer.isEmpty());
            if (answer.get(0) instanceof Outcome.Refused) {
                stage.expect("puts succeed until the alarm is raised", put > 0 && isAlarmed(stage));
                return put;
            }
        }
    }

    private static void awaitPuts(Stage stage, String what) {
        stage.await(what, () -> !isAlarmed(stage));
        stage.ask(stage.leader(), Stage.put("after", 1, 0));
    }

    private static boolean isAlarmed(Stage stage) {
        return stage.world.members().stream()
                .anyMatch(member ->
                        member.isUp() && !member.node().status().alarms().isEmpty());
    }
}
