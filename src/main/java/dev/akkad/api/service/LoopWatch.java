package dev.akkad.api.service;

import dev.akkad.api.call.Loop;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.MemberAccess;
import dev.akkad.member.WatchListener;
import dev.akkad.member.WatchStream;
import dev.akkad.mvcc.KeyRange;
import org.jspecify.annotations.Nullable;

/**
 * An internal watch for locks and elections. Responses arrive on the loop one at a time, each after {@link #next}, and
 * none after {@link #close}.
 */
final class LoopWatch implements WatchListener {
    private final Loop loop;
    private final Watcher watcher;
    private @Nullable WatchStream session;
    /** The credit used by the response being processed. */
    private int owedCredit;

    /** Called on the loop. */
    interface Watcher {
        /** At least one event. */
        void onEvents(WatchResponse response);

        /** The watch closed because of a compaction or a dead session. Read the keys to catch up. */
        void onBroken();

        /** The watch was rejected, and a new one would be too. */
        void onRefused(String reason);
    }

    private LoopWatch(Loop loop, Watcher watcher) {
        this.loop = loop;
        this.watcher = watcher;
    }

    /** @param member with the client's permissions */
    static LoopWatch open(Loop loop, MemberAccess member, WatchStream.Create create, Watcher watcher) {
        LoopWatch watch = new LoopWatch(loop, watcher);
        WatchStream session = member.openWatch(watch);
        watch.session = session;
        session.request(1);
        session.create(create);
        return watch;
    }

    static WatchStream.Create deletes(KeyRange range, long startRevision) {
        return create(range, startRevision, true, false);
    }

    static WatchStream.Create puts(KeyRange range, long startRevision) {
        return create(range, startRevision, false, true);
    }

    static WatchStream.Create changes(KeyRange range, long startRevision) {
        return create(range, startRevision, false, false);
    }

    private static WatchStream.Create create(KeyRange range, long startRevision, boolean noPut, boolean noDelete) {
        return new WatchStream.Create(0, range, startRevision, false, noPut, noDelete, false, false);
    }

    /** Requests the next response. */
    void next() {
        if (session != null) {
            int returned = owedCredit;
            owedCredit = 0;
            session.request(returned);
        }
    }

    void close() {
        if (session != null) {
            session.close();
            session = null;
        }
    }

    @Override
    public void onResponse(WatchResponse response) {
        loop.inbox().execute(() -> take(response));
    }

    @Override
    public void onError(EtcdError error) {
        loop.inbox().execute(this::onSessionDied);
    }

    private void onSessionDied() {
        if (session != null) {
            close();
            watcher.onBroken();
        }
    }

    private void take(WatchResponse response) {
        if (session == null) {
            return;
        }
        owedCredit += response.credit();
        if (!response.canceled()) {
            if (response.events().isEmpty()) {
                next();
            } else {
                watcher.onEvents(response);
            }
            return;
        }
        close();
        if (response.compactRevision() != 0) {
            watcher.onBroken();
        } else {
            watcher.onRefused(response.cancelReason());
        }
    }
}
