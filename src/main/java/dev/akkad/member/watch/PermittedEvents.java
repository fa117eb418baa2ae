package dev.akkad.member.watch;

import dev.akkad.member.WatchListener;
import dev.akkad.member.WatchListener.WatchEvent;
import dev.akkad.mvcc.Revision;
import java.util.List;
import java.util.function.Consumer;

/** The unread events of a response, which end when their watch loses its permission. */
record PermittedEvents(Watcher watcher, WatchListener.UnreadEvents all) implements WatchListener.UnreadEvents {
    @Override
    public long count() {
        return all.count();
    }

    @Override
    public long bytes() {
        return all.bytes();
    }

    @Override
    public void readAfter(Revision last, Consumer<List<WatchEvent>> reply) {
        all.readAfter(last, part -> reply.accept(watcher.isRevoked() ? List.of() : part));
    }
}
