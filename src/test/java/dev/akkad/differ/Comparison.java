package dev.akkad.differ;

import com.google.protobuf.Message;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import io.grpc.Status;
import java.util.Set;

/** Compares two responses to one call, allowing for the intended differences. */
final class Comparison {
    private static final Set<String> PUT_ERRORS =
            Set.of("etcdserver: key not found", "etcdserver: requested lease not found");

    private final Side judgeSide;
    private final Side akkadSide;
    private final State state;
    private final Coverage coverage;
    private final RangeComparison ranges;

    Comparison(Side judgeSide, Side akkadSide, State state, Coverage coverage) {
        this.judgeSide = judgeSide;
        this.akkadSide = akkadSide;
        this.state = state;
        this.coverage = coverage;
        this.ranges = new RangeComparison(coverage);
    }

    /** @throws Difference unless both are the same */
    void call(String where, Message request, Answer judgeAnswer, Answer akkadAnswer) {
        if (judgeAnswer instanceof Answer.Given judged && akkadAnswer instanceof Answer.Given given) {
            Message expected = Normal.of(judgeSide, judged.message());
            Message actual = Normal.of(akkadSide, given.message());
            expected = intended(request, expected, actual);
            if (expected.equals(actual)) {
                return;
            }
            throw new Difference(where, "%n  etcd:  %s%n  akkad: %s".formatted(Text.of(expected), Text.of(actual)));
        }
        if (!judgeAnswer.equals(akkadAnswer) && !isOlderOrderOfChecks(request, judgeAnswer, akkadAnswer)) {
            throw new Difference(where, "%n  etcd:  %s%n  akkad: %s".formatted(judgeAnswer, akkadAnswer));
        }
    }

    /** In a transaction etcd 3.5 checks all puts before any range, and the key of a put before its lease. */
    private static boolean isOlderOrderOfChecks(Message request, Answer judgeAnswer, Answer akkadAnswer) {
        return Judge.present() == Judge.ETCD_3_5
                && request instanceof TxnRequest
                && judgeAnswer instanceof Answer.Refused theirs
                && akkadAnswer instanceof Answer.Refused ours
                && PUT_ERRORS.contains(theirs.text())
                && (ours.code() == Status.Code.OUT_OF_RANGE || ours.code() == Status.Code.NOT_FOUND);
    }

    /** What the judge would have answered if it were as new as akkad. */
    private Message intended(Message request, Message expected, Message actual) {
        if (expected instanceof RangeResponse range && actual instanceof RangeResponse ours) {
            return ranges.intended((RangeRequest) request, range, ours);
        }
        if (expected instanceof TxnResponse txn && actual instanceof TxnResponse ours) {
            return ranges.intended((TxnRequest) request, txn, ours);
        }
        if (expected instanceof HashKVResponse hash && actual instanceof HashKVResponse ours) {
            return intended(((HashKVRequest) request).getRevision(), hash, ours);
        }
        if (expected instanceof StatusResponse status && actual instanceof StatusResponse ours) {
            return intended(status, ours);
        }
        return expected;
    }

    private Message intended(StatusResponse status, StatusResponse ours) {
        if (status.getStorageVersion().equals("3.5.0")) {
            // What etcd 3.7 reports after its first start, until a background task has written the version.
            return status.toBuilder().setStorageVersion("3.7.0").build();
        }
        if (!Intended.STATUS_FIELDS.holds() || ours.getStorageVersion().isEmpty() || ours.getDbSizeQuota() <= 0) {
            return status;
        }
        coverage.hit(Intended.STATUS_FIELDS);
        return status.toBuilder()
                .setStorageVersion(ours.getStorageVersion())
                .setDbSizeQuota(ours.getDbSizeQuota())
                .setDowngradeInfo(status.getDowngradeInfo())
                .build();
    }

    private Message intended(long asked, HashKVResponse hash, HashKVResponse ours) {
        long revision = asked == 0 ? state.revision() : asked;
        HashKVResponse.Builder expected = hash.toBuilder();
        if (Intended.HASH_REVISION.holds() && hash.getHashRevision() == 0) {
            coverage.hit(Intended.HASH_REVISION);
            expected.setHashRevision(revision);
        }
        boolean same = hash.getHash() == ours.getHash() && hash.getCompactRevision() == ours.getCompactRevision();
        if ((!same || expected.getHashRevision() == 0) && isOfCurrent(asked, hash, ours)) {
            coverage.hit(Intended.HASH_OF_CURRENT);
            expected.setHash(ours.getHash())
                    .setCompactRevision(ours.getCompactRevision())
                    .setHashRevision(revision);
        }
        return expected.build();
    }

    /**
     * After a compaction at 0, the judge mistakes a request for the current revision, 0, for one that it has cached.
     */
    private boolean isOfCurrent(long asked, HashKVResponse judged, HashKVResponse ours) {
        return Intended.HASH_OF_CURRENT.holds()
                && asked == 0
                && state.wasCompactedAt(0)
                && judged.getHashRevision() == 0
                && judged.getCompactRevision() <= ours.getCompactRevision()
                && ours.getCompactRevision() == state.compactRevision();
    }

    /**
     * The remaining time depends on each server's clock and on ours: it must lie within what we have measured, and is
     * then replaced by the time granted.
     *
     * @param askedNanos before the request was sent
     */
    static Answer withoutClock(Answer answer, State.Lease lease, long askedNanos, long answeredNanos) {
        if (!(answer instanceof Answer.Given given) || !(given.message() instanceof LeaseTimeToLiveResponse response)) {
            return answer;
        }
        double atLeast = lease.ttlSeconds() - (answeredNanos - lease.askedNanos()) / 1e9 - 1;
        double atMost = Math.ceil(lease.ttlSeconds() - (askedNanos - lease.answeredNanos()) / 1e9);
        boolean right = response.getTTL() >= atLeast && response.getTTL() <= atMost;
        return right
                ? new Answer.Given(
                        response.toBuilder().setTTL(response.getGrantedTTL()).build())
                : answer;
    }
}
