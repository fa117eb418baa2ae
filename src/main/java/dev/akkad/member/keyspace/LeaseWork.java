package dev.akkad.member.keyspace;

import akka.actor.typed.ActorRef;
import dev.akkad.member.protocol.LeaseCommand;
import dev.akkad.member.protocol.LeaseCommand.KeepAlive;
import dev.akkad.member.protocol.LeaseCommand.ListLeases;
import dev.akkad.member.protocol.LeaseCommand.TimeToLive;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** What this actor has begun and not ended. It outlives the actor; one life uses it at a time. */
public final class LeaseWork {
    /** What clients of this member ask for, by request id, until a while after it is answered. */
    final SortedMap<Long, LeaseCommand> asked = new ConcurrentSkipListMap<>();

    private volatile @Nullable ActorRef<LeaseCommand> manager;

    final SortedMap<Long, LeaseCommand> forwarded = new TreeMap<>();
    final LeaseCheckpointer.Kept checkpoints = new LeaseCheckpointer.Kept();
    /** Keep-alives that came after their lease ran out, and are answered when that is revoked. */
    final SortedMap<Long, List<Renewal>> late = new TreeMap<>();

    final List<ListLeases> lists = new ArrayList<>();
    /** Leases whose revocation was proposed in this term: none of them may be renewed any more. */
    final Set<Long> revoking = new TreeSet<>();

    private long revokingTerm;

    /** On any thread. Who is told may be gone with its actor system: then the next one is. */
    public void ask(LeaseCommand command) {
        asked.put(idOf(command), command);
        ActorRef<LeaseCommand> serving = manager;
        if (serving != null) {
            serving.tell(command);
        }
    }

    /** From now on this one is asked, and first for what is not answered; twice does no harm. */
    public void servedBy(ActorRef<LeaseCommand> next) {
        manager = next;
        asked.values().forEach(next::tell);
    }

    void revoking(long term, long id) {
        if (term != revokingTerm) {
            revokingTerm = term;
            revoking.clear();
        }
        revoking.add(id);
    }

    /** A leader of another term answers nobody before it has applied all that was proposed earlier. */
    Set<Long> revokingIn(long term) {
        return term == revokingTerm ? revoking : Set.of();
    }

    static long idOf(LeaseCommand command) {
        if (command instanceof ListLeases list) {
            return list.id();
        }
        return command instanceof KeepAlive keepAlive ? keepAlive.id() : ((TimeToLive) command).id();
    }
}
