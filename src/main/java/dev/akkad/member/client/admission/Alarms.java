package dev.akkad.member.client.admission;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Reply;
import dev.akkad.member.keyspace.state.MachineState;
import dev.akkad.member.runtime.settings.MemberSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises alarms through the log, so that all members act alike. An alarm that is active or already proposed is not
 * proposed again: concurrent refused writes share one proposal. A replica raises none, because an alarm stops the
 * whole cluster. Thread-safe.
 */
public final class Alarms {
    private static final Logger LOG = LoggerFactory.getLogger(Alarms.class);

    private final MemberSettings settings;
    private final long self;
    private final MachineState machineState;
    private final BiConsumer<Request, Reply<Outcome>> propose;

    /** The alarms that are proposed and not answered yet, with what waits for each. */
    private final Map<Response.AlarmMember, List<Runnable>> waiting = new HashMap<>();

    Alarms(MemberSettings settings, MachineState machineState, BiConsumer<Request, Reply<Outcome>> propose) {
        this.settings = settings;
        this.self = settings.memberId();
        this.machineState = machineState;
        this.propose = propose;
    }

    public void raiseNoSpace() {
        raise(Request.AlarmType.NOSPACE, self, null);
    }

    /** @param then runs when the proposal is answered, or at once if the alarm is active */
    void raiseNoSpace(Runnable then) {
        raise(Request.AlarmType.NOSPACE, self, then);
    }

    public void raiseCorrupt(long memberId) {
        raise(Request.AlarmType.CORRUPT, memberId, null);
    }

    private void raise(Request.AlarmType type, long memberId, @Nullable Runnable then) {
        Response.AlarmMember alarm = new Response.AlarmMember(memberId, type);
        if (!join(alarm, then)) {
            return;
        }
        Machine machine = machineState.machine();
        if (machine == null || settings.isReplica(machine) || machine.alarms().contains(alarm)) {
            answered(alarm);
            return;
        }
        LOG.warn("raising alarm {} of member {}", type, Long.toHexString(memberId));
        propose.accept(new Request.Alarm(Request.Alarm.Action.ACTIVATE, memberId, type), outcome -> answered(alarm));
    }

    /** Returns whether the caller is the first, and so must propose the alarm. */
    private synchronized boolean join(Response.AlarmMember alarm, @Nullable Runnable then) {
        boolean isFirst = !waiting.containsKey(alarm);
        List<Runnable> others = waiting.computeIfAbsent(alarm, first -> new ArrayList<>());
        if (then != null) {
            others.add(then);
        }
        return isFirst;
    }

    private void answered(Response.AlarmMember alarm) {
        List<Runnable> waited;
        synchronized (this) {
            waited = Objects.requireNonNull(waiting.remove(alarm));
        }
        waited.forEach(Runnable::run);
    }
}
