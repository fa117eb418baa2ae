package dev.akkad.api.audit;

import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.RequestKeys;
import java.util.List;

/**
 * Which calls get a line. A denied call always does.
 *
 * @param includesReads {@code --audit-level all}
 * @param skipped prefixes; a request is skipped if all its keys are under them
 */
public record AuditPolicy(boolean includesReads, List<Bytes> skipped) {
    boolean includes(boolean isChange, Request request) {
        return (isChange || includesReads) && (skipped.isEmpty() || !skips(RequestKeys.ranges(request)));
    }

    boolean skips(List<KeyRange> ranges) {
        return !ranges.isEmpty()
                && ranges.stream().allMatch(range -> skipped.stream().anyMatch(range::isUnder));
    }
}
