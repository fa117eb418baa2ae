package dev.akkad.member.keyspace.read;

import dev.akkad.member.watch.EventSelection;

/**
 * What a request for history comes to. Watchers whose queries are equal share the answer.
 *
 * @param to exclusive
 * @param oldest revisions below it count as compacted
 */
record HistoryQuery(EventSelection selection, long from, long to, long oldest, int revisionsMax, int bytesMax) {
    HistoryQuery endingBy(long end) {
        return new HistoryQuery(selection, from, Math.min(to, end), oldest, revisionsMax, bytesMax);
    }
}
