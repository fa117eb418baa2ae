package dev.akkad.it.rude;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import io.grpc.Status;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

/** Counts how calls end, and knows which ends are clear. It spells out the codes, to check {@code CallPolicy}. */
final class Outcomes {
    private static final String NO_HEAP_TO_WATCH =
            "akkad: too many watches for this member's heap; use another member, or raise -Xmx";
    private static final String OVERLOAD = EtcdError.TOO_MANY_REQUESTS.text();
    private static final String RESET = "RST_STREAM closed stream. HTTP/2 error code: INTERNAL_ERROR";

    /** Clients give these up after any code but UNAVAILABLE. */
    private static final Set<String> RETRIED = Set.of("Range", "Watch", "LeaseKeepAlive", "Observe", "Authenticate");

    /** As in etcd, the errors of their inner calls lose their codes. */
    private static final Set<String> COMPOSED = Set.of("Lock", "Observe");

    private static final Map<String, Status.Code> CLEAR = Map.ofEntries(
            Map.entry(EtcdError.NO_LEADER.text(), Status.Code.UNAVAILABLE),
            Map.entry(EtcdError.LEADER_CHANGED.text(), Status.Code.UNAVAILABLE),
            Map.entry(EtcdError.TIMEOUT.text(), Status.Code.UNAVAILABLE),
            Map.entry(EtcdError.TIMEOUT_LEADER_FAIL.text(), Status.Code.UNAVAILABLE),
            Map.entry(EtcdError.WATCH_INTERRUPTED.text(), Status.Code.UNAVAILABLE),
            Map.entry(EtcdError.CALL_RECLAIMED.text(), Status.Code.UNAVAILABLE),
            Map.entry(EtcdError.WATCH_STREAM_DEAD.text(), Status.Code.FAILED_PRECONDITION),
            Map.entry(EtcdError.DEADLINE_EXCEEDED.text(), Status.Code.DEADLINE_EXCEEDED),
            Map.entry(EtcdError.NO_SPACE.text(), Status.Code.RESOURCE_EXHAUSTED),
            Map.entry(EtcdError.NO_HEAP_TO_DELETE.text(), Status.Code.RESOURCE_EXHAUSTED),
            Map.entry(EtcdError.ANSWERS_TOO_LARGE.text(), Status.Code.RESOURCE_EXHAUSTED),
            Map.entry(EtcdError.COMPACTED.text(), Status.Code.OUT_OF_RANGE));

    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private final Set<String> faults = ConcurrentHashMap.newKeySet();

    void onSuccess(String method, boolean isWhole) {
        count(method + (isWhole ? ": OK" : ": OK, although it was cut short"), isWhole);
    }

    void onFailure(String method, Status status, boolean hasStalled) {
        String text = String.valueOf(status.getDescription());
        boolean mayBeReset = hasStalled || method.equals("Watch");
        count(
                method + ": " + status.getCode() + " " + text
                        + (status.getCause() == null ? "" : ": " + status.getCause()),
                isClear(method, status.getCode(), text) || mayBeReset && text.equals(RESET));
    }

    private static boolean isClear(String method, Status.Code code, String text) {
        if (text.endsWith("debug data: " + EtcdError.CALL_RECLAIMED.text())) {
            return code == Status.Code.UNAVAILABLE; // the call met the closing of its idle connection
        }
        if (COMPOSED.contains(method) && code == Status.Code.UNKNOWN) {
            return CLEAR.containsKey(text)
                    || text.equals(NO_HEAP_TO_WATCH)
                    || text.equals(GrpcErrors.SESSION_EXPIRED.text()) // the lockers share a seat, which leaves with any
                    || text.equals(OVERLOAD) && !RETRIED.contains(method);
        }
        String plain = text.replace("; try again", "");
        if (plain.equals(OVERLOAD)) {
            // Go's client drops the code of a text that it knows.
            return RETRIED.contains(method)
                    ? code == Status.Code.UNAVAILABLE && !text.equals(plain)
                    : code == Status.Code.UNKNOWN && text.equals(plain);
        }
        return text.equals(plain)
                ? code == CLEAR.get(text)
                : code == Status.Code.UNAVAILABLE && CLEAR.containsKey(plain);
    }

    void onCancelled(WatchResponse watch) {
        boolean isCompacted = watch.getCompactRevision() > 0;
        count(
                "a watch is cancelled: " + (isCompacted ? "compacted" : watch.getCancelReason()),
                isCompacted || watch.getCancelReason().equals(NO_HEAP_TO_WATCH));
    }

    void onHangUp() {
        count("a connection that reads nothing is closed", true);
    }

    private void count(String outcome, boolean isRight) {
        counts.merge(outcome, 1, Integer::sum);
        if (!isRight) {
            faults.add(outcome);
        }
    }

    void check() {
        assertThat(faults).as("unclear errors, and successes that are none").isEmpty();
    }

    @Override
    public String toString() {
        return counts.entrySet().stream()
                .map(entry -> "%8d %s%n".formatted(entry.getValue(), entry.getKey()))
                .collect(Collectors.joining());
    }
}
