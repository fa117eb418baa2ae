package dev.akkad.machine;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.AlarmType;
import dev.akkad.machine.request.RequestRules;

/** Rejects all changes of data while a CORRUPT alarm is active. */
final class CorruptLayer implements Applier {
    private final Alarms alarms;
    private final Applier below;

    CorruptLayer(Alarms alarms, Applier below) {
        this.alarms = alarms;
        this.below = below;
    }

    @Override
    public Outcome apply(Request request) {
        if (alarms.isActive(AlarmType.CORRUPT) && RequestRules.changesData(request)) {
            return new Outcome.Refused(EtcdError.CORRUPT);
        }
        return below.apply(request);
    }
}
