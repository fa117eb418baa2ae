package dev.akkad.member.watch;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchStream;
import java.util.function.Consumer;

/**
 * Messages to a {@link WatchSession}: client requests, hub replies, history results and timers. {@link
 * SessionState#resume} tells them apart by identity, so one that must not be lost after an equal one is no singleton.
 */
public sealed interface SessionCommand permits SessionCommand.Local, HubReply, HubStarted {
    /** All messages that do not come from the hub. */
    sealed interface Local extends SessionCommand {}

    record Create(WatchStream.Create create, WatchPermit permit) implements Local {
        Create(WatchStream.Create create) {
            this(create, WatchPermit.ALWAYS);
        }
    }

    record Cancel(long watchId) implements Local {}

    record RequestProgress() implements Local {}

    /** Permissions changed: the stream ends if one of its watches is no longer allowed, even an idle one. */
    record Recheck() implements Local {}

    record Describe(Consumer<StreamSummary> to) implements Local {}

    record AddCredit(int responses) implements Local {}

    enum Close implements Local {
        INSTANCE
    }

    /** Fails the stream, for example when it requires a leader and there is none. */
    record Fail(EtcdError error) implements Local {}

    enum ProgressDue implements Local {
        INSTANCE
    }

    enum RetryDue implements Local {
        INSTANCE
    }

    record HistoryRead(long readId, HistoryReader.Result result) implements Local {}
}
