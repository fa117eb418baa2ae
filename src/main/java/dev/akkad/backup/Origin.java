package dev.akkad.backup;

import dev.akkad.wire.pb.backuppb.Header;

/**
 * Which cluster an object is of. Clusters that are made from one template share their id, but no history.
 *
 * @param history akkad's history id; 0 = unknown, and then only the content tells
 */
public record Origin(long clusterId, long history) {
    public static Origin of(Header header) {
        return new Origin(header.getClusterId(), header.getHistory());
    }

    public Header.Builder header() {
        return Header.newBuilder().setClusterId(clusterId).setHistory(history);
    }

    public boolean differsFrom(Origin other) {
        return clusterId != other.clusterId || history != other.history && history != 0 && other.history != 0;
    }

    @Override
    public String toString() {
        return Long.toHexString(clusterId) + (history == 0 ? "" : " with history " + Long.toHexString(history));
    }
}
