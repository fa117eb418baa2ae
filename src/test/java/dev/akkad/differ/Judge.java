package dev.akkad.differ;

import dev.akkad.Judges;
import dev.akkad.it.cluster.SingleMember;

/** The reference etcd. */
enum Judge {
    ETCD_3_7("--watch-progress-notify-interval="),
    ETCD_3_5("--experimental-watch-progress-notify-interval=");

    /** Between two progress messages of an idle watch; the same for akkad. */
    static final String NOTIFY_INTERVAL = "300ms";

    private final String notifyFlag;

    Judge(String notifyFlag) {
        this.notifyFlag = notifyFlag;
    }

    /** The installed one. */
    static Judge present() {
        return Judges.isEtcd35() ? ETCD_3_5 : ETCD_3_7;
    }

    SingleMember start() {
        return SingleMember.etcd(notifyFlag + NOTIFY_INTERVAL);
    }
}
