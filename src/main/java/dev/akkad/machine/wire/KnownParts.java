package dev.akkad.machine.wire;

import static dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest.AUTHENTICATE_FIELD_NUMBER;
import static dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest.CLUSTER_MEMBER_ATTR_SET_FIELD_NUMBER;
import static dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest.DELETE_RANGE_FIELD_NUMBER;
import static dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest.HEADER_FIELD_NUMBER;
import static dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest.LEASE_GRANT_FIELD_NUMBER;
import static dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER;
import static dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest.PUT_FIELD_NUMBER;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import dev.akkad.machine.request.NewerProtocolException;
import dev.akkad.machine.wire.pb.authpb.Permission;
import dev.akkad.machine.wire.pb.etcdserverpb.Compare;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.membershippb.ClusterMemberAttrSetRequest;
import dev.akkad.machine.wire.pb.membershippb.ClusterVersionSetRequest;
import dev.akkad.machine.wire.pb.standbypb.ReplayedRevision;
import dev.akkad.machine.wire.pb.standbypb.StandbyChange;
import java.util.List;

/**
 * Verifies that this release knows every field and enum value of a log entry. Protobuf skips unknown ones, which is
 * right for client messages; a member that skipped them in the log would diverge from the others.
 */
final class KnownParts {
    private KnownParts() {}

    /** @throws NewerProtocolException when a part of {@code entry} is unknown */
    static void require(InternalRaftRequest entry) {
        requireFields(entry);
        if (entry.hasTxn()) { // frequent, so avoid the slow reflective check
            requireFields(entry.getHeader());
            require(entry.getTxn());
        } else if (!isFlatAndKnown(entry)) {
            requireAll(entry);
        }
    }

    /** The other frequent requests have no nested message and no enum, so they need no reflection either. */
    private static boolean isFlatAndKnown(InternalRaftRequest entry) {
        return entry.hasPut() && hasOnly(entry, PUT_FIELD_NUMBER, entry.getPut())
                || entry.hasDeleteRange() && hasOnly(entry, DELETE_RANGE_FIELD_NUMBER, entry.getDeleteRange())
                || entry.hasLeaseGrant() && isKnownGrant(entry)
                || entry.hasLeaseRevoke() && hasOnly(entry, LEASE_REVOKE_FIELD_NUMBER, entry.getLeaseRevoke())
                || entry.hasAuthenticate() && hasOnly(entry, AUTHENTICATE_FIELD_NUMBER, entry.getAuthenticate());
    }

    /** A grant may come with its owner; see {@link MetaEntries#withOwner}. */
    private static boolean isKnownGrant(InternalRaftRequest entry) {
        ClusterMemberAttrSetRequest owner = entry.getClusterMemberAttrSet();
        int ownerBytes = entry.hasClusterMemberAttrSet()
                ? CodedOutputStream.computeMessageSize(CLUSTER_MEMBER_ATTR_SET_FIELD_NUMBER, owner)
                : 0;
        return hasOnly(entry, LEASE_GRANT_FIELD_NUMBER, entry.getLeaseGrant(), ownerBytes)
                && owner.getUnknownFields().isEmpty()
                && owner.getMemberAttributes().getUnknownFields().isEmpty();
    }

    private static boolean hasOnly(InternalRaftRequest entry, int field, Message request) {
        return hasOnly(entry, field, request, 0);
    }

    /** Whether the entry consists of the known fields of its header and of this request, and of so many bytes more. */
    private static boolean hasOnly(InternalRaftRequest entry, int field, Message request, int otherBytes) {
        int bytes = otherBytes
                + CodedOutputStream.computeMessageSize(HEADER_FIELD_NUMBER, entry.getHeader())
                + CodedOutputStream.computeMessageSize(field, request);
        return entry.hasHeader()
                && entry.getSerializedSize() == bytes
                && entry.getHeader().getUnknownFields().isEmpty()
                && request.getUnknownFields().isEmpty();
    }

    static void require(StandbyChange change) {
        if (!change.hasReplay()) {
            requireAll(change);
            return;
        }
        requireFields(change);
        requireFields(change.getReplay());
        change.getReplay().getLeasesList().forEach(KnownParts::requireFields);
        for (ReplayedRevision revision : change.getReplay().getRevisionsList()) {
            requireFields(revision);
            require(revision.getOpsList());
        }
    }

    private static void require(TxnRequest txn) {
        requireFields(txn);
        for (Compare compare : txn.getCompareList()) {
            requireFields(compare);
            requireNumber(compare.getResult() == Compare.CompareResult.UNRECOGNIZED, compare.getResultValue(), compare);
            requireNumber(compare.getTarget() == Compare.CompareTarget.UNRECOGNIZED, compare.getTargetValue(), compare);
        }
        require(txn.getSuccessList());
        require(txn.getFailureList());
    }

    private static void require(List<RequestOp> ops) {
        for (RequestOp op : ops) {
            requireFields(op);
            switch (op.getRequestCase()) {
                case REQUEST_PUT -> requireFields(op.getRequestPut());
                case REQUEST_DELETE_RANGE -> requireFields(op.getRequestDeleteRange());
                case REQUEST_RANGE -> requireFields(op.getRequestRange());
                case REQUEST_TXN -> require(op.getRequestTxn());
                case REQUEST_NOT_SET -> {} // the client sent an empty op
            }
        }
    }

    /** Checks a message of any type recursively, by reflection. */
    static void requireAll(MessageOrBuilder message) {
        requireFields(message);
        message.getAllFields().forEach((field, value) -> {
            List<?> values = field.isRepeated() ? (List<?>) value : List.of(value);
            for (Object each : values) {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    requireAll((Message) each);
                } else if (each instanceof EnumValueDescriptor number && !(message instanceof Permission)) {
                    requireNumber(number.getIndex() < 0, number.getNumber(), message);
                }
            }
        });
    }

    private static void requireFields(MessageOrBuilder message) {
        if (message.getUnknownFields().isEmpty()) {
            return; // asMap copies
        }
        for (int field : message.getUnknownFields().asMap().keySet()) {
            boolean isOurs = message instanceof ClusterVersionSetRequest && field == ProtocolField.NUMBER
                    || message instanceof InternalRaftRequest
                            && (field == StandbyMessages.ENTRY_FIELD || field == TenantMessages.ENTRY_FIELD);
            if (!isOurs) {
                throw new NewerProtocolException("the log holds a %s with a field %d"
                        .formatted(message.getDescriptorForType().getName(), field));
            }
        }
    }

    /** A client's invalid enum value is logged as one fixed number, which all members treat alike. */
    private static void requireNumber(boolean isUnknown, int number, MessageOrBuilder message) {
        if (isUnknown && number != Proposals.UNRECOGNIZED_NUMBER) {
            throw new NewerProtocolException("the log holds a %s with a value %d"
                    .formatted(message.getDescriptorForType().getName(), number));
        }
    }
}
