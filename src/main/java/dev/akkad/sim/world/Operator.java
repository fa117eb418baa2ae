package dev.akkad.sim.world;

import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.workload.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The simulated operator: takes backups, and clears alarms once their cause is gone. */
public final class Operator {
    private static final long REPEAT_MILLIS = 500;

    private final World world;
    private final SplittableRandom random;
    private final List<Backup> backups = new ArrayList<>();
    private boolean clearing;

    Operator(World world) {
        this.world = world;
        this.random = world.options().stream("operator");
    }

    /** Compacts when the quota is exceeded. A CORRUPT alarm is a finding unless a value was changed. */
    public void start() {
        if (world.tally().of(ChangedValues.COUNTER) == 0
                && alarms().anyMatch(alarm -> alarm.type() == Request.AlarmType.CORRUPT)) {
            world.unsafe("the alarm CORRUPT was raised, which says that the members' data differ" + world.states());
        } else if (world.options().of(Setting.QUOTA_BYTES) > 0 && world.isWorking() && isAlarmed()) {
            world.compactor().compactTo(world.revisions().last());
            clearAlarms();
        }
        world.laterMillis(REPEAT_MILLIS, this::start);
    }

    void backUp() {
        SimMember.Process process = world.randomMember(random).process();
        if (process != null) {
            backups.add(new Backup(world, process));
        }
    }

    public boolean waitsForBackup() {
        return backups.stream().anyMatch(Backup::isWaiting);
    }

    /** Disarms alarms until no running member reports one. */
    public void clearAlarms() {
        if (!clearing) {
            clearing = true;
            clear();
        }
    }

    private void clear() {
        SimMember member = world.randomMember(random);
        if (member.isUp()) {
            for (Response.AlarmMember alarm : member.node().status().alarms()) {
                Request request =
                        new Request.Alarm(Request.Alarm.Action.DEACTIVATE, alarm.memberId(), Request.AlarmType.NOSPACE);
                world.clientNetwork().ask(member, new Question.Submit(request), outcome -> {}, () -> {});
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
}
