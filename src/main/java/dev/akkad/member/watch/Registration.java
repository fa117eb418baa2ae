package dev.akkad.member.watch;

import dev.akkad.base.heap.ReadPins;
import org.jspecify.annotations.Nullable;

/** A synced watcher, as the {@link WatchHub} knows it. */
final class Registration {
    final HubSession session;
    final WatcherGroup group;
    final long ticket;
    final long fromRevision;
    final ReadPins.Pin pin;

    /** Its place among the members of its group. */
    int index;

    /** Where the events begin that its session has not been told of; null = there are none. */
    WatcherGroup.@Nullable Mark untold;

    Registration(HubSession session, WatcherGroup group, HubCommand.Join join) {
        this.session = session;
        this.group = group;
        this.ticket = join.ticket();
        this.fromRevision = join.nextRevision();
        this.pin = join.pin();
    }
}
