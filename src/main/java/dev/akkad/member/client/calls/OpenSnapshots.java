package dev.akkad.member.client.calls;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.SnapshotStreamHandle;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The snapshot streams that clients have open. They are kept outside the actors, so that a stop can fail them. */
public final class OpenSnapshots {
    private final Set<SnapshotStreamHandle> streams = ConcurrentHashMap.newKeySet();
    private final Supplier<@Nullable ActorRef<GuardianCommand>> guardian;

    /** @param guardian gives null before the actors have started, and once the member stops */
    OpenSnapshots(Supplier<@Nullable ActorRef<GuardianCommand>> guardian) {
        this.guardian = guardian;
    }

    SnapshotStreamHandle handle(SnapshotStreamListener listener) {
        return new SnapshotStreamHandle(listener, streams::remove);
    }

    void start(SnapshotStreamHandle handle) {
        streams.add(handle);
        if (handle.isClosed()) { // the client left during authorization
            streams.remove(handle);
            return;
        }
        ActorRef<GuardianCommand> target = guardian.get();
        if (target == null) {
            handle.fail(EtcdError.STOPPED);
        } else {
            target.tell(new GuardianCommand.OpenSnapshotStream(handle));
        }
    }

    public void failAll(EtcdError error) {
        streams.forEach(stream -> stream.fail(error));
    }
}
