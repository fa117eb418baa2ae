package dev.akkad.member.watch;

import dev.akkad.member.watch.HubReply.WatcherEvents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Groups the revisions of a watcher into responses, never splitting a revision. */
final class Batches {
    private Batches() {}

    /** @param missed of one watcher, in order; each batch carries its last revision */
    static List<WatcherEvents> of(List<WatcherEvents> missed) {
        List<WatcherEvents> batches = new ArrayList<>();
        int from = 0;
        int events = 0;
        long bytes = 0;
        for (int i = 0; i < missed.size(); i++) {
            int moreEvents = missed.get(i).events().size();
            long moreBytes = ResponseSize.ofEvents(missed.get(i).events());
            if (i > from
                    && (events + moreEvents > EventFeed.HISTORY_REVISIONS_MAX
                            || bytes + moreBytes > EventFeed.HISTORY_BYTES_MAX)) {
                batches.add(joined(missed.subList(from, i)));
                from = i;
                events = 0;
                bytes = 0;
            }
            events += moreEvents;
            bytes += moreBytes;
        }
        if (from < missed.size()) {
            batches.add(joined(missed.subList(from, missed.size())));
        }
        return batches;
    }

    /** @param published of any watchers */
    static List<WatcherEvents> byWatcher(List<WatcherEvents> published) {
        Map<Long, List<WatcherEvents>> byTicket = new LinkedHashMap<>();
        for (WatcherEvents events : published) {
            byTicket.computeIfAbsent(events.ticket(), ticket -> new ArrayList<>())
                    .add(events);
        }
        return byTicket.values().stream().flatMap(events -> of(events).stream()).toList();
    }

    private static WatcherEvents joined(List<WatcherEvents> revisions) {
        WatcherEvents last = revisions.get(revisions.size() - 1);
        return revisions.size() == 1
                ? last
                : new WatcherEvents(
                        last.ticket(),
                        last.revision(),
                        revisions.stream()
                                .flatMap(each -> each.events().stream())
                                .toList());
    }
}
