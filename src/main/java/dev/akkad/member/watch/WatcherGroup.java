package dev.akkad.member.watch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/**
 * The synced watchers that select the same events. An event costs the group a few counters, and only those members
 * anything that were idle: those whose sessions have been told of all earlier events.
 */
final class WatcherGroup {
    /** An event of the group, with the numbers of its revisions and events before it. */
    record Mark(long position, long revision, long revisions, long events) {}

    /** The id of no group. */
    static final long NONE = 0;

    final EventSelection selection;
    /** The previous values of its events are loaded from this revision on, if it selects them. */
    long loadedFrom;

    /** The idle ones come first. */
    private final List<Registration> members = new ArrayList<>(1);

    private final long id;
    private int idle;
    private long end;
    private long lastRevision;
    private long revisions;
    private long events;
    private int eventsOfRevision;
    private int unheededRevisions;

    WatcherGroup(long id, EventSelection selection, long loadedFrom) {
        this.id = id;
        this.selection = selection;
        this.loadedFrom = loadedFrom;
    }

    List<Registration> members() {
        return members;
    }

    long lastRevision() {
        return lastRevision;
    }

    int eventsOf(long revision) {
        return revision == lastRevision ? eventsOfRevision : 0;
    }

    /** For how many of its revisions in a row it has had no idle member. */
    int unheededRevisions() {
        return unheededRevisions;
    }

    void add(Registration member) {
        member.index = members.size();
        members.add(member);
        makeIdle(member);
    }

    void remove(Registration member) {
        if (member.untold == null) {
            swap(member.index, --idle);
        }
        swap(member.index, members.size() - 1);
        members.remove(member.index);
        member.untold = null;
    }

    /** @param onChanged gets the members that were idle */
    void onEvent(SharedEvent event, Consumer<Registration> onChanged) {
        long revision = event.revision();
        if (revision != lastRevision) {
            if (idle == 0) {
                unheededRevisions++;
            } else {
                markIdle(new Mark(event.position, revision, revisions, events), onChanged);
            }
            lastRevision = revision;
            revisions++;
            eventsOfRevision = 0;
        }
        if (events > 0) { // nothing is known of the time before the group
            event.noteGap(id, end);
        }
        end = event.position + 1;
        events++;
        eventsOfRevision++;
    }

    private void markIdle(Mark mark, Consumer<Registration> onChanged) {
        int stillIdle = 0;
        for (int i = 0; i < idle; i++) {
            Registration member = members.get(i);
            if (mark.revision() < member.fromRevision) {
                swap(i, stillIdle++);
            } else {
                member.untold = mark;
                onChanged.accept(member);
            }
        }
        idle = stillIdle;
    }

    /** Counts all events up to there as its own, because they were not matched against it. */
    void skipTo(long position, long revision) {
        events += position - end;
        revisions += revision - lastRevision;
        end = position;
        lastRevision = revision;
    }

    /** The group's events from that one on. */
    Span since(Mark from, RecentRevisions recent) {
        return new Span(
                recent,
                id,
                from.position(),
                end,
                from.revision(),
                lastRevision,
                revisions - from.revisions(),
                events - from.events());
    }

    /** Its session is told of all its events so far. */
    void makeIdle(Registration member) {
        member.untold = null;
        swap(member.index, idle++);
        unheededRevisions = 0;
    }

    private void swap(int one, int other) {
        Collections.swap(members, one, other);
        members.get(one).index = one;
        members.get(other).index = other;
    }
}
