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
import dev.akkad.member.peer.state.PeerProtocols;
import dev.akkad.member.runtime.settings.MemberSettings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks a change of tenants before it is proposed. Even an entry that is then refused would end an older member, and
 * prevent a downgrade. Thread-safe.
 */
public final class TenantChanges {
    private final MemberSettings settings;
    private final PeerProtocols protocols;
    private final HeapRoom heapRoom;

    TenantChanges(MemberSettings settings, PeerProtocols protocols, HeapRoom heapRoom) {
        this.settings = settings;
        this.protocols = protocols;
        this.heapRoom = heapRoom;
    }

    /** Compacted data may take an eighth of the quota until they are reclaimed, so tenants get the rest. */
    public Capacity capacity(Machine machine) {
        long quota = settings.limits().quotaBytes();
        boolean isCompactedByKubernetes = !machine.browser()
                .history(HeapRoom.KUBERNETES_COMPACTION_KEY, machine.revision(), 1)
                .isEmpty();
        return new Capacity(
                quota > 0 ? quota - quota / 8 : Long.MAX_VALUE,
                heapRoom.limitBytes(machine),
                settings.autoCompaction().retention() > 0 || isCompactedByKubernetes);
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

    private boolean isSupported(Machine machine) {
        List<Long> others = machine.members().stream()
                .map(MemberRecord::id)
                .filter(id -> id != settings.memberId())
                .toList();
        return machine.protocol().includes(Protocol.TENANTS)
                || protocols.lowest(others).orElse(Protocol.FIRST).includes(Protocol.TENANTS);
    }
}
