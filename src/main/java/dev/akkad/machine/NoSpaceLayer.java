package dev.akkad.machine;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.AlarmType;

/** Rejects requests that could grow the store while any member has a NOSPACE alarm. */
final class NoSpaceLayer implements Applier {
    private final Alarms alarms;
    private final Applier below;

    NoSpaceLayer(Alarms alarms, Applier below) {
        this.alarms = alarms;
        this.below = below;
    }

    @Override
    public Outcome apply(Request request) {
        if (alarms.isActive(AlarmType.NOSPACE) && Quota.cost(request) > 0) {
            return new Outcome.Refused(EtcdError.NO_SPACE);
        }
        return below.apply(request);
    }
}
