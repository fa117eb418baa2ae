package dev.akkad.machine.wire;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.machine.wire.pb.membershippb.Attributes;
import dev.akkad.machine.wire.pb.membershippb.ClusterMemberAttrSetRequest;
import java.util.HexFormat;
import java.util.List;

/**
 * Encodes the requests that change {@code MetaRecords}, each as the publication of member 0 under a name that says
 * what to do. Older releases find no such member and change nothing, so these entries prevent no downgrade.
 */
final class MetaEntries {
    private static final String HISTORY = "history=";
    private static final String FORCED = "forced=";
    private static final String SOURCE = "source=";
    private static final String PAUSED = "autopilot-paused=";

    private MetaEntries() {}

    /** A release that knows only the id ignores the record, which stands in the place of a client URL. */
    static Request.PublishMember of(Request.SetHistory set) {
        return new Request.PublishMember(
                0,
                prefix(set.step()) + Long.toHexString(set.lineage().id()),
                List.of(HexFormat.of().formatHex(set.lineage().encode().unsafeArray())));
    }

    private static String prefix(Request.SetHistory.Step step) {
        return switch (step) {
            case NAME -> HISTORY;
            case FORCE -> FORCED;
            case FOLLOW -> SOURCE;
        };
    }

    static Request.PublishMember of(Request.PauseAutopilot pause) {
        return new Request.PublishMember(0, PAUSED + pause.isPaused(), List.of());
    }

    /** A grant names its owner in such a publication beside it, which release 0.3.0 does not look at. */
    static InternalRaftRequest.Builder withOwner(InternalRaftRequest.Builder grant, String owner) {
        return owner.isEmpty()
                ? grant
                : grant.setClusterMemberAttrSet(ClusterMemberAttrSetRequest.newBuilder()
                        .setMemberAttributes(Attributes.newBuilder().setName(owner)));
    }

    static Request.LeaseGrant ownedGrant(InternalRaftRequest entry) {
        return new Request.LeaseGrant(
                entry.getLeaseGrant().getID(),
                entry.getLeaseGrant().getTTL(),
                entry.getClusterMemberAttrSet().getMemberAttributes().getName());
    }

    /** The request that {@code publish} carries, or else itself. */
    static Request unwrap(Request.PublishMember publish) {
        String text = publish.memberId() == 0 ? publish.name() : "";
        for (Request.SetHistory.Step step : Request.SetHistory.Step.values()) {
            if (text.startsWith(prefix(step))) {
                long id = Long.parseUnsignedLong(text.substring(prefix(step).length()), 16);
                byte[] record = HexFormat.of().parseHex(String.join("", publish.clientUrls()));
                return new Request.SetHistory(step, Lineage.decode(id, Bytes.wrap(record)));
            }
        }
        return text.startsWith(PAUSED) ? new Request.PauseAutopilot(text.equals(PAUSED + true)) : publish;
    }
}
