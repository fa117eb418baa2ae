package dev.akkad.wire;

import dev.akkad.machine.request.Request;
import java.util.List;

/**
 * Encodes the requests that change {@code MetaRecords}, each as the publication of member 0 under a name that says
 * what to do. Older releases find no such member and change nothing, so these entries prevent no downgrade.
 */
final class MetaEntries {
    private static final String HISTORY = "history=";
    private static final String PAUSED = "autopilot-paused=";

    private MetaEntries() {}

    static Request.PublishMember of(Request.SetHistory set) {
        return carrier(HISTORY + Long.toHexString(set.id()));
    }

    static Request.PublishMember of(Request.PauseAutopilot pause) {
        return carrier(PAUSED + pause.isPaused());
    }

    private static Request.PublishMember carrier(String text) {
        return new Request.PublishMember(0, text, List.of());
    }

    /** The request that {@code publish} carries, or else itself. */
    static Request unwrap(Request.PublishMember publish) {
        String text = publish.memberId() == 0 ? publish.name() : "";
        if (text.startsWith(HISTORY)) {
            return new Request.SetHistory(Long.parseUnsignedLong(text.substring(HISTORY.length()), 16));
        }
        return text.startsWith(PAUSED) ? new Request.PauseAutopilot(text.equals(PAUSED + true)) : publish;
    }
}
