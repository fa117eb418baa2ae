/**
 * Watches: from a change in the keyspace to the responses on a client's stream.
 *
 * <pre>
 *  KeyspaceActor ── owns ──► WatchHub         the synced watchers; receives each new revision
 *        │   ▲                  │
 *        │   └── HubCommand ────┼──────────┐  Join, Acknowledge, Leave, …
 *        ▼                      ▼          │
 *  HistoryReader ─────────► WatchSession ──┘  one actor per stream, around the pure SessionState
 *     older revisions           │  ▲
 *                 WatchListener ▼  │ WatchStreamHandle
 *                            client port
 * </pre>
 *
 * <p>Start with {@link dev.akkad.member.watch.SessionState}, then {@link dev.akkad.member.watch.WatchHub}. A member
 * spawns {@link dev.akkad.member.watch.WatchSessions}.
 *
 * <p>A watcher is either <em>synced</em>, registered at the hub, or it is catching up: it reads history in batches and
 * rejoins the hub where the history ends. A slow client therefore never blocks the applying thread.
 *
 * <p>The hub keeps each event once, in {@code RecentRevisions}. It tells a session only where a watcher's events are,
 * as a {@code Span}, and tells it again when it has read them. The session reads them as its client gives credit. If
 * they leave the memory before that, the watcher is <em>overrun</em>, and catches up.
 *
 * <p>All messages from the hub to a session travel in one ordered channel and carry the store's revision R, and the
 * spans of all events up to R precede them. Progress responses and resuming rely on this alone.
 *
 * <p>Streams survive three failures. After the hub's, {@code HubStarted} announces a new one and each watcher rejoins
 * at its position; messages carry their hub's token, so stale ones are ignored. After the session's, {@code
 * SessionState} repeats the interrupted command and continues. After a reader's, the read is repeated.
 */
@NullMarked
package dev.akkad.member.watch;

import org.jspecify.annotations.NullMarked;
