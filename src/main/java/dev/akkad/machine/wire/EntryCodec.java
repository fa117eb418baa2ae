package dev.akkad.machine.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoFields;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.NewerProtocolException;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestHeader;
import dev.akkad.machine.wire.pb.tenantpb.TenantChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the payload of a log entry: etcd's {@code InternalRaftRequest}, with the request id in its
 * header.
 *
 * <p>A put, by far the most frequent entry, is encoded by hand, to the same bytes as the generated code produces.
 * Everything else uses the generated code.
 */
public final class EntryCodec {
    private static final int PUT = InternalRaftRequest.PUT_FIELD_NUMBER;
    private static final int REVOKE = InternalRaftRequest.LEASE_REVOKE_FIELD_NUMBER;
    private static final int HEADER = InternalRaftRequest.HEADER_FIELD_NUMBER;
    private static final int ID = RequestHeader.ID_FIELD_NUMBER;

    /**
     * @param requestId links the entry to the waiting request; unique for the cluster's lifetime, 0 = none
     * @param principal whose permissions apply
     */
    public record Decoded(long requestId, Principal principal, Request request) {
        /** With an anonymous principal. */
        public Decoded(long requestId, Request request) {
            this(requestId, Principal.NOBODY, request);
        }
    }

    private EntryCodec() {}

    /** With an anonymous principal, which is rejected once authentication is enabled. */
    public static Bytes encode(long requestId, Request request) {
        return encode(requestId, Principal.NOBODY, request);
    }

    public static Bytes encode(long requestId, Principal principal, Request request) {
        if (principal.equals(Principal.NOBODY) && request instanceof Request.Put put) {
            return encodePut(requestId, put);
        }
        InternalRaftRequest.Builder entry = InternalRaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder()
                        .setID(requestId)
                        .setUsername(principal.user())
                        .setAuthRevision(principal.authRevision()));
        return Bytes.wrap(Proposals.into(entry, request).build().toByteArray());
    }

    private static Bytes encodePut(long requestId, Request.Put put) {
        int putSize = PutWire.size(put);
        int headerSize = ProtoFields.int64Size(ID, requestId);
        byte[] payload = new byte[ProtoFields.messageSize(PUT, putSize) + ProtoFields.messageSize(HEADER, headerSize)];
        CodedOutputStream out = CodedOutputStream.newInstance(payload);
        try {
            ProtoFields.messageStart(out, PUT, putSize);
            PutWire.write(out, put);
            ProtoFields.messageStart(out, HEADER, headerSize);
            ProtoFields.int64(out, ID, requestId);
        } catch (IOException e) {
            throw new UncheckedIOException("an array has no I/O", e);
        }
        out.checkNoSpaceLeft();
        return Bytes.wrap(payload);
    }

    /**
     * Decodes an entry; throws IllegalArgumentException if it is malformed.
     *
     * @throws NewerProtocolException if it has a field or value that this release does not know
     */
    public static Decoded decode(Bytes payload) {
        try {
            Decoded put = decodePut(payload);
            return put == null ? decodeAny(payload, Nesting.MESSAGES_MAX) : put;
        } catch (IOException malformed) {
            throw notAnEntry(payload, malformed);
        }
    }

    /** Extracts only the request id of an entry, 0 = none. */
    public static long requestId(Bytes payload) {
        try {
            CodedInputStream in = ProtoFields.input(payload);
            for (int tag; (tag = in.readTag()) != 0; ) {
                if (WireFormat.getTagFieldNumber(tag) == HEADER) {
                    return RequestHeader.parseFrom(in.readByteArray()).getID();
                }
                in.skipField(tag);
            }
            return 0;
        } catch (IOException malformed) {
            throw notAnEntry(payload, malformed);
        }
    }

    /**
     * Whether every member will be able to decode an entry. Check before proposing: an undecodable committed entry
     * would block every member forever. A put is always readable.
     */
    public static boolean isReadable(Bytes payload) {
        try {
            decodeAny(payload, Nesting.MESSAGES_MAX);
            return true;
        } catch (InvalidProtocolBufferException | IllegalArgumentException unreadable) {
            return false;
        }
    }

    /** The lease that an entry revokes, 0 = none; far cheaper than {@link #decode}. */
    public static long revokedLease(Bytes payload) {
        CodedInputStream in = ProtoFields.input(payload);
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == ProtoFields.tag(REVOKE, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
                    return LeaseRevokeRequest.parseFrom(in.readByteArray()).getID();
                }
                in.skipField(tag);
            }
            return 0;
        } catch (IOException malformed) {
            throw notAnEntry(payload, malformed);
        }
    }

    /** Whether an entry may forbid what was permitted before it; far cheaper than {@link #decode}. */
    public static boolean mayWithdrawPermission(Bytes payload) {
        CodedInputStream in = ProtoFields.input(payload);
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (AuthEntries.mayWithdrawPermission(WireFormat.getTagFieldNumber(tag))) {
                    return true;
                }
                in.skipField(tag);
            }
            return false;
        } catch (IOException malformed) {
            throw notAnEntry(payload, malformed);
        }
    }

    private static IllegalArgumentException notAnEntry(Bytes payload, IOException cause) {
        return new IllegalArgumentException(
                "payload: %d bytes (expected: an entry)".formatted(payload.length()), cause);
    }

    /** Null when the entry is not exactly what {@link #encodePut} writes. */
    private static @Nullable Decoded decodePut(Bytes payload) throws IOException {
        CodedInputStream in = ProtoFields.input(payload);
        if (in.readTag() != ProtoFields.tag(PUT, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
            return null;
        }
        int length = in.readRawVarint32();
        int outer = in.pushLimit(length);
        Request.Put put = PutWire.read(in, payload);
        in.popLimit(outer);
        if (PutWire.size(put) != length
                || in.readTag() != ProtoFields.tag(HEADER, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
            return null;
        }
        int afterHeader = in.readRawVarint32() + in.getTotalBytesRead();
        long requestId = 0;
        if (in.getTotalBytesRead() < afterHeader) {
            if (in.readTag() != ProtoFields.tag(ID, WireFormat.WIRETYPE_VARINT)) {
                return null;
            }
            requestId = in.readInt64();
        }
        return in.getTotalBytesRead() == afterHeader && in.isAtEnd() ? new Decoded(requestId, put) : null;
    }

    private static Decoded decodeAny(Bytes payload, int nestingMax) throws InvalidProtocolBufferException {
        CodedInputStream in = ByteStrings.input(payload);
        in.setRecursionLimit(nestingMax);
        InternalRaftRequest entry;
        try {
            entry = InternalRaftRequest.parseFrom(in);
        } catch (InvalidProtocolBufferException malformed) {
            throw malformed;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
        KnownParts.require(entry);
        return new Decoded(entry.getHeader().getID(), principal(entry.getHeader()), request(entry));
    }

    private static Principal principal(RequestHeader header) {
        return header.getUsername().isEmpty() && header.getAuthRevision() == 0
                ? Principal.NOBODY
                : new Principal(header.getUsername(), header.getAuthRevision());
    }

    private static Request request(InternalRaftRequest entry) throws InvalidProtocolBufferException {
        if (entry.hasPut()) {
            return Requests.of(entry.getPut());
        }
        if (entry.hasTxn()) {
            return Requests.of(entry.getTxn());
        }
        if (entry.hasDeleteRange()) {
            return Requests.of(entry.getDeleteRange());
        }
        if (entry.hasRange()) {
            return Requests.of(entry.getRange());
        }
        if (entry.hasCompaction()) {
            return Requests.of(entry.getCompaction());
        }
        if (entry.hasLeaseGrant()) {
            return MetaEntries.ownedGrant(entry);
        }
        if (entry.hasLeaseCheckpoint()) { // first, because such an entry also has a revocation
            return CheckpointEntries.of(entry.getLeaseCheckpoint());
        }
        if (entry.hasLeaseRevoke()) {
            return Requests.of(entry.getLeaseRevoke());
        }
        if (entry.hasAlarm()) {
            return Requests.of(entry.getAlarm());
        }
        ByteString tenant = OwnFields.find(entry, TenantMessages.ENTRY_FIELD);
        if (tenant != null) {
            TenantChange change = TenantChange.parseFrom(tenant);
            KnownParts.requireAll(change);
            return TenantMessages.ofEntry(change);
        }
        Request standby = StandbyMessages.of(entry);
        return standby == null ? membershipRequest(entry) : standby;
    }

    private static Request membershipRequest(InternalRaftRequest entry) {
        if (entry.hasClusterMemberAttrSet()) {
            var set = entry.getClusterMemberAttrSet();
            return MetaEntries.unwrap(new Request.PublishMember(
                    set.getMemberID(),
                    set.getMemberAttributes().getName(),
                    List.copyOf(set.getMemberAttributes().getClientUrlsList())));
        }
        if (entry.hasClusterVersionSet()) {
            var set = entry.getClusterVersionSet();
            return new Request.SetClusterVersion(set.getVer(), ProtocolField.of(set));
        }
        if (entry.hasDowngradeInfoSet()) {
            var set = entry.getDowngradeInfoSet();
            return new Request.SetDowngrade(new Downgrade(set.getEnabled(), set.getVer()));
        }
        AuthRequest.Change auth = AuthEntries.of(entry);
        if (auth != null) {
            return auth;
        }
        throw new NewerProtocolException("the log holds a request of an unknown kind, "
                + entry.getAllFields().keySet());
    }
}
