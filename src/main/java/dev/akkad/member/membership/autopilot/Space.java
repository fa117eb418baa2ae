package dev.akkad.member.membership.autopilot;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.runtime.environment.MemberPorts;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.store.records.CheckpointStore;

/** Takes the steps of {@link SpacePlan}. Each kind has its own {@link Steps}, so that a slow one holds up no other. */
final class Space implements Autopilot.Rule {
    private static final String RULE = "space";

    private final RuleContext context;
    private final MemberPorts.Upkeep disk;
    private final SpacePlan plan;
    private final Steps defragmentations;
    private final Steps compactions;
    private final Steps alarms;

    Space(RuleContext context, MemberPorts.Upkeep disk) {
        MemberSettings settings = context.env().settings();
        this.context = context;
        this.disk = disk;
        this.plan = new SpacePlan(
                context.self(),
                settings.limits().quotaBytes(),
                settings.autopilot().noSpaceRetention());
        this.defragmentations = new Steps(context, RULE);
        this.compactions = new Steps(context, RULE);
        this.alarms = new Steps(context, RULE);
    }

    @Override
    public void check(Machine machine) {
        CheckpointStore store = context.machineState().store();
        if (store == null) {
            return;
        }
        SpacePlan.Cluster cluster = new SpacePlan.Cluster(
                machine.alarms().stream()
                        .filter(alarm -> alarm.type() == Request.AlarmType.NOSPACE)
                        .map(Response.AlarmMember::memberId)
                        .toList(),
                machine.members().stream().map(MemberRecord::id).toList(),
                machine.removedMembers(),
                context.raftState().leads(),
                machine.standby().isServing());
        SpacePlan.Store own = new SpacePlan.Store(
                machine.revision(),
                machine.compactRevision(),
                store.sizeBytes(),
                store.sizeInUseBytes(),
                disk.hasAmpleSpace() && !context.machineState().spaceLow());
        plan.next(context.nowMillis(), cluster, own).forEach(this::take);
    }

    private void take(SpacePlan.Step step) {
        if (step instanceof SpacePlan.Wait wait) {
            context.waiting(RULE, wait.reason());
        } else if (step instanceof SpacePlan.Compact compact) {
            Request request = new Request.Compact(compact.revision(), false);
            compactions.take(
                    "compact to revision " + compact.revision(),
                    reply -> context.member().submit(request, reply));
        } else if (step instanceof SpacePlan.Clear clear) {
            Request request =
                    new Request.Alarm(Request.Alarm.Action.DEACTIVATE, clear.memberId(), Request.AlarmType.NOSPACE);
            alarms.take(
                    "clear the NOSPACE alarm of member " + Long.toHexString(clear.memberId()),
                    reply -> context.member().submit(request, reply));
        } else {
            defragmentations.take("start a defragmentation", context.member()::defragment);
        }
    }
}
