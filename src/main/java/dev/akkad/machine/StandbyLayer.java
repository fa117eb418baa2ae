package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.Keyspace;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.RequestRules;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore;
import java.util.ArrayList;
import java.util.List;

/** Keeps the {@link StandbyState}. Unless the cluster serves, it applies only what a replicator copies. */
final class StandbyLayer implements Applier {
    private final MachineStore store;
    private final Keyspace keyspace;
    private final LeaseApplier leases;
    private final AuthApplier auth;
    private final Members members;
    private final LineageRecords lineage;
    private final Applier below;
    private volatile StandbyState state;
    private List<Event> replayed = new ArrayList<>();

    StandbyLayer(
            MachineStore store,
            Keyspace keyspace,
            LeaseApplier leases,
            AuthApplier auth,
            Members members,
            LineageRecords lineage,
            Applier below) {
        this.store = store;
        this.keyspace = keyspace;
        this.leases = leases;
        this.auth = auth;
        this.members = members;
        this.lineage = lineage;
        this.below = below;
        Bytes stored = store.get(MachineStore.Bucket.META, StandbyState.RECORD);
        this.state = stored == null ? StandbyState.INITIAL : StandbyState.decode(stored);
    }

    /** Any thread may call it. */
    StandbyState state() {
        return state;
    }

    /** Any thread may call it. */
    Outcome status() {
        StandbyState current = state; // first, so that the revision of a fenced cluster is its last
        return new Outcome.Done(new Response.Standby(keyspace.revision(), current));
    }

    /** Returns and clears the events of the revisions replayed since the last call. */
    List<Event> drainEvents() {
        if (replayed.isEmpty()) {
            return List.of();
        }
        List<Event> drained = replayed;
        replayed = new ArrayList<>();
        return drained;
    }

    @Override
    public Outcome apply(Request request) {
        if (request instanceof StandbyRequest.Transition transition && transition.nextStateId() == state.id()) {
            return status();
        }
        if (request instanceof StandbyRequest.Change change) {
            return isAllowed(change) ? carryOut(change) : new Outcome.Refused(EtcdError.STANDBY_CHANGED);
        }
        if (request instanceof Request.SetHistory set && set.step() == Request.SetHistory.Step.FOLLOW) {
            if (!state.isServing()) { // or the replicator has not seen the promotion yet
                below.apply(request);
            }
            return status();
        }
        if (request instanceof Request.SetHistory set && !state.isServing()) { // a copy keeps its source's revisions
            return below.apply(new Request.SetHistory(set.step(), set.lineage().withBump(0)));
        }
        EtcdError refusal = state.mode().refusal();
        return refusal != null && changesCopy(request) ? new Outcome.Refused(refusal) : below.apply(request);
    }

    private boolean isAllowed(StandbyRequest.Change change) {
        if (change.stateId() != state.id()) {
            return false;
        }
        if (change instanceof StandbyRequest.Transition transition) {
            return transition.bump() > 0 ? !state.isServing() : state.mode().mayBecome(transition.mode());
        }
        return state.mode() == StandbyState.Mode.STANDBY || state.mode() == StandbyState.Mode.HELD;
    }

    /** Members, alarms and tokens are the cluster's own. */
    private static boolean changesCopy(Request request) {
        return RequestRules.changesData(request)
                || request instanceof AuthRequest.Change && !(request instanceof AuthRequest.Authenticate);
    }

    private Outcome carryOut(StandbyRequest.Change change) {
        return switch (change) {
            case StandbyRequest.Transition transition -> transition(transition);
            case StandbyRequest.Replay replay -> replay(replay);
            case StandbyRequest.CopyCompaction copy -> compact(copy.revision());
            case StandbyRequest.CopyAccounts copy -> copyAccounts(copy);
        };
    }

    private Outcome transition(StandbyRequest.Transition transition) {
        if (transition.bump() > 0
                || state.mode() == StandbyState.Mode.HELD && transition.mode() == StandbyState.Mode.SERVING) {
            lineage.promote(keyspace.revision(), transition.bump(), state.peer());
        }
        if (transition.bump() > 0) {
            keyspace.bump(transition.bump());
            compact(keyspace.revision());
        }
        leases.dropCheckpoints();
        members.raiseProtocol(transition.protocol()); // an older release would ignore the record, and serve
        state = state.after(transition);
        store.put(MachineStore.Bucket.META, StandbyState.RECORD, state.encode());
        return status();
    }

    private Outcome replay(StandbyRequest.Replay replay) {
        replay.leases().forEach(leases::copy);
        long previous = replay.firstRevision() - 1;
        for (StandbyRequest.Replayed revision : replay.revisions()) {
            if (keyspace.revision() == previous++) {
                below.apply(
                        revision.revokedLease() == 0
                                ? new Request.Txn(List.of(), revision.ops(), List.of())
                                : new Request.LeaseRevoke(revision.revokedLease()));
                List<Event> events = keyspace.end();
                if (replayed.size() < Keyspace.LISTED_EVENTS_MAX) {
                    replayed.addAll(events);
                }
            }
        }
        replay.endedLeases().forEach(leases::revokeIfUnused);
        return status();
    }

    private Outcome compact(long revision) {
        Outcome outcome = below.apply(new Request.Compact(revision, false));
        return keyspace.compactRevision() >= revision ? status() : outcome;
    }

    private Outcome copyAccounts(StandbyRequest.CopyAccounts copy) {
        auth.copy(copy.accounts());
        return status();
    }
}
