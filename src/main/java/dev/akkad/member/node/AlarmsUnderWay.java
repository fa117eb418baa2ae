package dev.akkad.member.node;

import dev.akkad.machine.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Alarms that this member has proposed and that are not answered yet. Concurrent refused writes share one proposal. */
final class AlarmsUnderWay {
    private final Map<Response.AlarmMember, List<Runnable>> waiting = new HashMap<>();

    /**
     * @param then runs when the proposal is answered; null = nothing
     * @return whether the caller is the first, and so must propose the alarm
     */
    synchronized boolean join(Response.AlarmMember alarm, @Nullable Runnable then) {
        boolean isFirst = !waiting.containsKey(alarm);
        List<Runnable> others = waiting.computeIfAbsent(alarm, first -> new ArrayList<>());
        if (then != null) {
            others.add(then);
        }
        return isFirst;
    }

    void answered(Response.AlarmMember alarm) {
        List<Runnable> waited;
        synchronized (this) {
            waited = Objects.requireNonNull(waiting.remove(alarm));
        }
        waited.forEach(Runnable::run);
    }
}
