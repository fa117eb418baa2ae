package dev.akkad.sim;

import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Who looks after the cluster: takes backups, and clears alarms once their cause is gone. */
final class Operator {
    private static final long REPEAT_MILLIS = 500;

    private final World world;
    private final SplittableRandom random;
    private final List<Backup> backups = new ArrayList<>();
    private boolean clearing;

    Operator(World world) {
        this.world = world;
        this.random = world.options().stream("operator");
    }

    /** Makes room whenever the quota is used up. No simulated fault makes members differ, so none may be found to. */
    void start() {
        if (alarms().anyMatch(alarm -> alarm.type() == Request.AlarmType.CORRUPT)) {
            world.findings().add(Findings.Kind.SAFETY, "members were found to differ: " + world.states());
        } else if (world.options().of(Setting.QUOTA_BYTES) > 0 && world.isWorking() && isAlarmed()) {
            world.compactor().compactTo(world.chronicle().last());
            clearAlarms();
        }
        world.laterMillis(REPEAT_MILLIS, this::start);
    }

    void backUp() {
        SimMember.Process process = anyone().process();
        if (process != null) {
            backups.add(new Backup(world, process));
        }
    }

    boolean waitsForBackup() {
        return backups.stream().anyMatch(Backup::isWaiting);
    }

    /** Asks until nobody knows of an alarm any more. */
    void clearAlarms() {
        if (!clearing) {
            clearing = true;
            clear();
        }
    }

    private void clear() {
        SimMember member = anyone();
        if (member.isUp()) {
            for (Response.AlarmMember alarm : member.node().status().alarms()) {
                Request request =
                        new Request.Alarm(Request.Alarm.Action.DEACTIVATE, alarm.memberId(), Request.AlarmType.NOSPACE);
                world.door().ask(member, new Question.Submit(request), outcome -> {}, () -> {});
            }
        }
        if (isAlarmed()) {
            world.laterMillis(REPEAT_MILLIS, this::clear);
        } else {
            clearing = false;
        }
    }

    private boolean isAlarmed() {
        return alarms().findAny().isPresent();
    }

    private Stream<Response.AlarmMember> alarms() {
        return world.members().stream()
                .filter(SimMember::isUp)
                .flatMap(member -> member.node().status().alarms().stream());
    }

    private SimMember anyone() {
        return world.members().get(random.nextInt(world.members().size()));
    }
}
