package dev.akkad.tools.backup;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.lineage.Position;
import dev.akkad.machine.lineage.Relation;
import dev.akkad.machine.wire.ByteStrings;
import dev.akkad.machine.wire.pb.backuppb.Header;

/** Which cluster an object is of. Clusters that are made from one template share their id, but no history. */
public record Origin(long clusterId, Lineage lineage) {
    /** Only a snapshot's has more of the lineage than its id. */
    public static Origin of(Header header) {
        return new Origin(
                header.getClusterId(), Lineage.decode(header.getHistory(), ByteStrings.bytes(header.getLineage())));
    }

    public Header.Builder header() {
        return Header.newBuilder().setClusterId(clusterId).setHistory(history());
    }

    public Header.Builder snapshotHeader() {
        return header().setLineage(ByteStrings.of(lineage.encode()));
    }

    /** 0 = unknown, and then only the content tells. */
    public long history() {
        return lineage.id();
    }

    public boolean hasHistory() {
        return lineage.hasId();
    }

    public Position at(long revision) {
        return new Position(clusterId, lineage, revision);
    }

    /** Of the two histories, however far each has come. */
    public Relation relationTo(Origin other) {
        return at(0).relationTo(other.at(0));
    }

    /** False also if that is unknown. */
    public boolean differsFrom(Origin other) {
        return clusterId != other.clusterId || at(0).isOfOtherHistoryThan(other.at(0));
    }

    public boolean hasIdsOf(Origin other) {
        return clusterId == other.clusterId && history() == other.history();
    }

    /** For {@code --take-over-from}. */
    public String id() {
        return Long.toHexString(hasHistory() ? history() : clusterId);
    }

    @Override
    public String toString() {
        return Long.toHexString(clusterId) + (hasHistory() ? " with history " + Long.toHexString(history()) : "");
    }
}
