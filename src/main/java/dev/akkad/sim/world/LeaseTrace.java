package dev.akkad.sim.world;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.sim.check.Commit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Tells a trace for how long each key was attached to a lease, from the revisions of a finished run. */
final class LeaseTrace {
    private final World world;
    private final Function<KeyValue, String> holder;
    private final Map<Bytes, KeyValue> attached = new LinkedHashMap<>();

    LeaseTrace(World world, Function<KeyValue, String> holder) {
        this.world = world;
        this.holder = holder;
    }

    void show() {
        for (Commit commit : world.revisions().commits()) {
            world.revisions().changesAt(commit.revision()).forEach(this::changed);
        }
        attached.values().forEach(first -> show(first, world.loop().nowNanos()));
    }

    private void changed(KeyValue change) {
        KeyValue first = attached.get(change.key());
        if (first != null && first.lease() != change.lease()) {
            attached.remove(change.key());
            show(first, world.revisions().madeAtNanos(change.modRevision()));
        }
        if (change.lease() != 0) {
            attached.putIfAbsent(change.key(), change);
        }
    }

    private void show(KeyValue first, long untilNanos) {
        String text = first.key().utf8() + " has lease " + Long.toHexString(first.lease());
        world.show(
                "lease",
                holder.apply(first),
                Map.of("text", text, "from", world.revisions().madeAtNanos(first.modRevision()), "until", untilNanos));
    }
}
