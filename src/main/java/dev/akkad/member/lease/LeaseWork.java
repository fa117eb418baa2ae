package dev.akkad.member.lease;

import akka.actor.typed.ActorRef;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.member.runtime.protocol.LeaseCommand;
import dev.akkad.member.runtime.protocol.LeaseCommand.KeepAlive;
import dev.akkad.member.runtime.protocol.LeaseCommand.ListLeases;
import dev.akkad.member.runtime.protocol.LeaseCommand.TimeToLive;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The unfinished work of {@link LeaseManager}. Survives its restarts; one incarnation uses it at a time. */
public final class LeaseWork {
    /** Requests of local clients by request id; removed shortly after they are answered. */
    final SortedMap<Long, LeaseCommand> asked = new ConcurrentSkipListMap<>();

    private volatile @Nullable ActorRef<LeaseCommand> manager;

    final SortedMap<Long, LeaseCommand> forwarded = new TreeMap<>();
    final LeaseCheckpointer.Kept checkpoints = new LeaseCheckpointer.Kept();
    /** Keep-alives that arrived after their lease expired; answered once it is revoked. */
    final SortedMap<Long, List<Renewal>> late = new TreeMap<>();

    final List<ListLeases> lists = new ArrayList<>();
    /** Leases whose revocation was proposed in this term; they must not be renewed. */
    final Set<Long> revoking = new TreeSet<>();

    private long revokingTerm;
    private long handovers;

    /** Thread-safe. If the current manager fails before it answers, {@link #servedBy} resends the request. */
    public void ask(LeaseCommand command) {
        asked.put(idOf(command), command);
        ActorRef<LeaseCommand> serving = manager;
        if (serving != null) {
            serving.tell(command);
        }
    }

    /** Switches to a new manager and resends the unanswered requests to it. Duplicates are harmless. */
    public void servedBy(ActorRef<LeaseCommand> next) {
        manager = next;
        asked.values().forEach(next::tell);
    }

    List<Renewal> takeLate() {
        List<Renewal> taken = late.values().stream().flatMap(List::stream).toList();
        late.clear();
        return taken;
    }

    void revoking(long term, long id) {
        if (term != revokingTerm) {
            revokingTerm = term;
            revoking.clear();
        }
        revoking.add(id);
    }

    /** A lease that expired here just before a handover may have been renewed in the other cluster. */
    void forgetRevocationsBefore(StandbyState standby) {
        if (standby.handovers() != handovers) {
            handovers = standby.handovers();
            revoking.clear();
        }
    }

    /** Empty for another term, whose leader responds only after it has applied all earlier entries. */
    Set<Long> revokingIn(long term) {
        return term == revokingTerm ? revoking : Set.of();
    }

    static long idOf(LeaseCommand command) {
        if (command instanceof ListLeases list) {
            return list.id();
        }
        if (command instanceof LeaseCommand.ListByExpiry list) {
            return list.id();
        }
        return command instanceof KeepAlive keepAlive ? keepAlive.id() : ((TimeToLive) command).id();
    }
}
