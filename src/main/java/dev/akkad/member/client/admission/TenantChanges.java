package dev.akkad.member.client.admission;

import dev.akkad.machine.Machine;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.tenant.TenantRules;
import dev.akkad.member.peer.state.PeerState;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.settings.MemberSettings.AutoCompaction;
import dev.akkad.member.runtime.time.Clock;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks a change of tenants before it is proposed. Even an entry that is then refused would end an older member, and
 * prevent a downgrade. Thread-safe.
 */
public final class TenantChanges {
    private final MemberSettings settings;
    private final Clock clock;
    private final PeerState peers;
    private final HeapRoom heapRoom;

    TenantChanges(MemberEnvironment env, PeerState peers, HeapRoom heapRoom) {
        this.settings = env.settings();
        this.clock = env.clock();
        this.peers = peers;
        this.heapRoom = heapRoom;
    }

    /**
     * The last quarter of the quota is for compacted data that are not reclaimed yet, and for what tenants exceed their
     * limits by. A member that keeps a number of revisions never compacts while a full tenant adds none.
     */
    public Capacity capacity(Machine machine) {
        long quota = settings.limits().quotaBytes();
        AutoCompaction compaction = settings.autoCompaction();
        boolean isCompactedByKubernetes = !machine.browser()
                .history(HeapRoom.KUBERNETES_COMPACTION_KEY, machine.revision(), 1)
                .isEmpty();
        return new Capacity(
                quota > 0 ? quota - quota / 4 : Long.MAX_VALUE,
                heapRoom.grantableBytes(machine),
                (compaction.mode() == AutoCompaction.Mode.PERIODIC && compaction.retention() > 0)
                        || isCompactedByKubernetes);
    }

    /** Returns null for a change that may be proposed, and for any request that has nothing to do with tenants. */
    @Nullable
    EtcdError refusal(Machine machine, Principal principal, Request request) {
        if (Protocol.neededFor(request) != Protocol.TENANTS) {
            return null;
        }
        EtcdError refusal = machine.refusal(principal, request);
        if (refusal == null && !isSupported(machine)) {
            return EtcdError.TENANTS_UNSUPPORTED;
        }
        if (refusal == null && request instanceof AuthRequest.TenantChange change) {
            EtcdError ofStandby = machine.standby().mode().refusal();
            return ofStandby == null ? TenantRules.refusal(machine.accounts(), change) : ofStandby;
        }
        return refusal;
    }

    /** A member that is down may come back with an older release. */
    private boolean isSupported(Machine machine) {
        List<Long> others = machine.members().stream()
                .map(MemberRecord::id)
                .filter(id -> id != settings.memberId())
                .toList();
        return machine.protocol().includes(Protocol.TENANTS)
                || (others.stream().allMatch(other -> peers.connections.isConnected(other, clock.monotonicMillis()))
                        && peers.protocols.lowest(others).orElse(Protocol.FIRST).includes(Protocol.TENANTS));
    }
}
