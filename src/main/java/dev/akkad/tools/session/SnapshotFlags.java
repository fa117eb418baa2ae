package dev.akkad.tools.session;

import dev.akkad.machine.lineage.Lineage;
import dev.akkad.tools.parser.Flag;
import java.util.List;

/** The flags of {@code snapshot status} and {@code snapshot restore}, which three programs share. */
public final class SnapshotFlags {
    public static final List<Flag> STATUS = List.of(Flag.bool("skip-hash-check", "do not verify the SHA-256"));

    public static final List<Flag> RESTORE = List.of(
            Flag.text("data-dir", "", "data directory to create; must be new or empty (default NAME.etcd)"),
            Flag.text("name", "default", "human-readable name for this member"),
            Flag.text("initial-cluster", "default=http://localhost:2380", "all members, as comma-separated NAME=URL"),
            Flag.text("initial-cluster-token", "etcd-cluster", "token of the new cluster; use a new one"),
            Flag.text("initial-advertise-peer-urls", "http://localhost:2380", "list of this member's peer URLs"),
            Flag.bool("skip-hash-check", "accept a missing or wrong hash, as in a file copied from a data directory"),
            Flag.integer(
                    "bump-revision",
                    Lineage.REVISION_GAP,
                    "add this to the revision, and end old watches; 0 = an exact copy"),
            Flag.bool("mark-compacted", "implied: a raised revision is always marked as compacted"),
            Flag.bool("standby", "the new cluster takes writes only from akkadctl follow, until a cut-over"),
            Flag.text("wal-dir", "", "ignored: a member started with --wal-dir moves its journal there"),
            Flag.integer("initial-memory-map-size", 0, "ignored"));

    private SnapshotFlags() {}
}
