package dev.akkad.differ;

import dev.akkad.Judges;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.TestCluster;

/** The reference etcd. */
enum Judge {
    ETCD_3_7("--watch-progress-notify-interval="),
    ETCD_3_5("--experimental-watch-progress-notify-interval=");

    /** Between two progress messages of an idle watch; the same for akkad. */
    static final String NOTIFY_INTERVAL = "300ms";

    /** For servers that are never restarted: requests come one at a time, and each would wait for the disk. */
    static final String NO_FSYNC = "--unsafe-no-fsync";

    private final String notifyFlag;

    Judge(String notifyFlag) {
        this.notifyFlag = notifyFlag;
    }

    /** The installed one. */
    static Judge present() {
        return Judges.isEtcd35() ? ETCD_3_5 : ETCD_3_7;
    }

    ServerHandle start() {
        return ServerHandle.of(TestCluster.of(Program.ETCD, 1, notifyFlag + NOTIFY_INTERVAL, NO_FSYNC));
    }
}
