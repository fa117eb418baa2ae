package dev.akkad.differ;

import static dev.akkad.differ.ServerPair.ask;
import static dev.akkad.differ.ServerPair.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import dev.akkad.api.ExtremeMessages;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmType;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserChangePasswordRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** Sends {@link ExtremeMessages} to both servers and compares the answers. Every exception to that is named here. */
final class ExtremeCalls {
    private static final List<String> PATHS = Stream.of(
                    Collections.nCopies(16, "KV/Txn"),
                    Collections.nCopies(8, "KV/Put"),
                    Collections.nCopies(4, "KV/Range"),
                    Collections.nCopies(3, "Lease/LeaseGrant"),
                    List.of("KV/DeleteRange", "KV/Compact", "Maintenance/Alarm", "Cluster/MemberList"),
                    List.of("Lease/LeaseRevoke", "Lease/LeaseTimeToLive", "Lease/LeaseLeases"),
                    List.of("Auth/UserAdd", "Auth/UserGet", "Auth/UserDelete", "Auth/UserChangePassword"),
                    List.of("Auth/UserGrantRole", "Auth/UserRevokeRole", "Auth/Authenticate", "Auth/AuthDisable"),
                    List.of("Auth/RoleAdd", "Auth/RoleGet", "Auth/RoleDelete"),
                    List.of("Auth/RoleGrantPermission", "Auth/RoleRevokePermission"))
            .flatMap(List::stream)
            .toList();
    private static final long LASTING_SECONDS = 1_000_000;
    /** Up to this size an answer must fit into the member's memory for answers. */
    private static final int ANSWER_BYTES = 16_000_000;

    private final ServerPair pair;
    private final ExtremeMessages messages;
    private final boolean isOldJudge = Judge.present() == Judge.ETCD_3_5;
    private final Map<String, Integer> counts = new TreeMap<>();

    ExtremeCalls(ServerPair pair, long seed) {
        this.pair = pair;
        this.messages = new ExtremeMessages(seed);
    }

    /** How often each method succeeded, each status code was answered, and each exception applied. */
    Map<String, Integer> counts() {
        return counts;
    }

    void next() {
        RawCall call = generate();
        Message request = call.request().orElse(null);
        if (isNearSizeLimit(call) || request != null && wouldDiverge(request)) {
            count("not sent");
        } else if (request == null) {
            malformed(call);
        } else if (isForAkkadAlone(request)) {
            count("akkad alone");
            assertThat(code(ask(pair.akkad(), call)))
                    .as("%s", call)
                    .isIn(Status.Code.INVALID_ARGUMENT, Status.Code.UNKNOWN);
        } else {
            compare(call, request);
        }
    }

    private RawCall generate() {
        String path = PATHS.get(messages.next(PATHS.size()));
        Descriptor type = RawCall.method(path).getInputType();
        ByteString bytes = messages.next(type);
        // akkad does not read a request that has no fields.
        boolean isCut = messages.next(30) == 0 && !type.getFields().isEmpty();
        return new RawCall(path, isCut ? bytes.substring(0, messages.next(bytes.size() + 1)) : bytes);
    }

    /** etcd counts unknown and unused fields against the limit, and akkad drops them. See {@link ExtremeLoads}. */
    private static boolean isNearSizeLimit(RawCall call) {
        return call.bytes().size() > ExtremeLoads.REQUEST_BYTES_MAX - ExtremeLoads.HEADER_BYTES;
    }

    /** What akkad accepts, and etcd either stores without validating it or does not survive. */
    private static boolean wouldDiverge(Message request) {
        if (request instanceof AlarmRequest alarm) {
            return alarm.getAction() == AlarmRequest.AlarmAction.ACTIVATE && alarm.getAlarm() == AlarmType.UNRECOGNIZED;
        }
        List<RequestOp> ops = ops(request);
        return ops.stream()
                        .anyMatch(op -> op.getRequestDeleteRange().getRangeEnd().equals(Keys.ZERO))
                && ops.stream()
                        .map(RequestOp::getRequestPut)
                        .anyMatch(put -> put.getIgnoreValue() || put.getIgnoreLease());
    }

    /** What akkad refuses, and etcd either stores without validating it or does not survive. */
    private boolean isForAkkadAlone(Message request) {
        if (request instanceof AlarmRequest alarm) {
            return alarm.getAction() == AlarmRequest.AlarmAction.UNRECOGNIZED;
        }
        if (request instanceof AuthUserChangePasswordRequest change) {
            return change.getPassword().isEmpty() && !change.getHashedPassword().isEmpty(); // never a bcrypt hash
        }
        return Intended.INVALID_SORT_OPTION.holds() && hasInvalidSort(request);
    }

    /** The error text comes from each server's protobuf library. */
    private void malformed(RawCall call) {
        count("malformed");
        for (Side side : isOldJudge ? List.of(pair.akkad()) : List.of(pair.etcd(), pair.akkad())) {
            assertThat(code(ask(side, call))).as("%s: %s", side.name(), call).isEqualTo(Status.Code.INTERNAL);
        }
    }

    private void compare(RawCall call, Message request) {
        // The decoder of 3.5 refuses a wrong wire type and does not merge a repeated oneof: it gets the normalized
        // request.
        Future<Message> judged = pair.etcd().send(isOldJudge ? new RawCall(call.path(), request.toByteString()) : call);
        Answer ours = ask(pair.akkad(), call);
        Answer theirs = pair.etcd().await(judged);
        count(ours instanceof Answer.Refused refused ? refused.code().name() : call.path());
        if (request instanceof LeaseGrantRequest grant) {
            pair.compare(call, settled(pair.etcd(), grant, theirs), settled(pair.akkad(), grant, ours));
        } else if (isExcused(request, theirs, ours)) {
            count("excused");
        } else {
            pair.compare(call, theirs, ours);
        }
        if (request instanceof AlarmRequest alarm && alarm.getAction() == AlarmRequest.AlarmAction.ACTIVATE) {
            pair.done(call.path(), alarm.toBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE));
        }
    }

    private boolean isExcused(Message request, Answer theirs, Answer ours) {
        if (!(ours instanceof Answer.Refused refused) || ours.equals(theirs)) {
            return false;
        }
        if (theirs instanceof Answer.Given given) {
            return refused.text().contains("exceeds available memory")
                    && given.message().getSerializedSize() > ANSWER_BYTES;
        }
        // Of several mistakes in a transaction akkad names an invalid sort option first.
        return request instanceof TxnRequest && hasInvalidSort(request) && refused.code() == code(theirs);
    }

    /** Revokes a lease that would expire at two different moments, or whose id each server chose for itself. */
    private static Answer settled(Side side, LeaseGrantRequest grant, Answer answer) {
        if (answer instanceof Answer.Refused || grant.getID() != 0 && grant.getTTL() > LASTING_SECONDS) {
            return answer;
        }
        LeaseGrantResponse lease = (LeaseGrantResponse) given(answer);
        RawCall revoke =
                RawCall.of("Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(lease.getID()));
        assertThat(code(ask(side, revoke))).isIn(Status.Code.OK, Status.Code.NOT_FOUND);
        return grant.getID() == 0 ? new Answer.Given(lease.toBuilder().clearID().build()) : answer;
    }

    private static boolean hasInvalidSort(Message request) {
        if (request instanceof RangeRequest range) {
            return range.getSortOrder() == RangeRequest.SortOrder.UNRECOGNIZED
                    || range.getSortTarget() == RangeRequest.SortTarget.UNRECOGNIZED;
        }
        return ops(request).stream().anyMatch(op -> hasInvalidSort(op.getRequestRange()));
    }

    /** Of both branches and all levels; none if the request is no transaction. */
    private static List<RequestOp> ops(Message request) {
        List<RequestOp> ops = new ArrayList<>();
        if (request instanceof TxnRequest txn) {
            ops.addAll(txn.getSuccessList());
            ops.addAll(txn.getFailureList());
        }
        for (int i = 0; i < ops.size(); i++) {
            ops.addAll(ops.get(i).getRequestTxn().getSuccessList());
            ops.addAll(ops.get(i).getRequestTxn().getFailureList());
        }
        return ops;
    }

    private static Status.Code code(Answer answer) {
        return answer instanceof Answer.Refused refused ? refused.code() : Status.Code.OK;
    }

    private void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }
}
