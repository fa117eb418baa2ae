package dev.akkad.member.watch;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Watchers;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The hub's watchers by what they select. A group whose members are all behind may be suspended: no key is matched
 * against it then, and its members later find their events among all others.
 */
final class WatcherGroups {
    private final Map<EventSelection, WatcherGroup> groups = new HashMap<>();
    private final Watchers<WatcherGroup> matched = new Watchers<>();
    private final Set<WatcherGroup> suspended = new LinkedHashSet<>();
    private int watchers;
    private long lastId = WatcherGroup.NONE;

    int watchers() {
        return watchers;
    }

    /** @param nextRevision the first that is not published yet */
    WatcherGroup of(EventSelection selection, long nextRevision) {
        WatcherGroup group = groups.get(selection);
        if (group == null) {
            group = new WatcherGroup(++lastId, selection, nextRevision);
            groups.put(selection, group);
            matched.add(selection.range(), group);
        }
        return group;
    }

    /** Whether the previous values of a selection are known to be loaded from that revision on. */
    boolean isLoaded(EventSelection selection, long revision) {
        WatcherGroup group = groups.get(selection);
        return group != null && group.loadedFrom <= revision;
    }

    void add(Registration registration) {
        registration.group.add(registration);
        watchers++;
    }

    void remove(Registration registration) {
        WatcherGroup group = registration.group;
        group.remove(registration);
        watchers--;
        if (group.members().isEmpty()) {
            groups.remove(group.selection);
            matched.remove(group.selection.range(), group);
            suspended.remove(group);
        }
    }

    /** The consumer must not change the groups. */
    void match(Bytes key, Consumer<WatcherGroup> consumer) {
        matched.match(key, consumer);
    }

    void suspend(WatcherGroup group) {
        matched.remove(group.selection.range(), group);
        suspended.add(group);
    }

    boolean isSuspended(WatcherGroup group) {
        return !suspended.isEmpty() && suspended.contains(group);
    }

    /** Matches keys against it again, from that position and after that revision. */
    void resume(WatcherGroup group, long position, long revision) {
        if (isSuspended(group)) {
            suspended.remove(group);
            group.skipTo(position, revision);
            matched.add(group.selection.range(), group);
        }
    }

    void resumeAll(long position, long revision) {
        List.copyOf(suspended).forEach(group -> resume(group, position, revision));
    }
}
