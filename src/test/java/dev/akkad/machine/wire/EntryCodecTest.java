package dev.akkad.machine.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;
import dev.akkad.Damage;
import dev.akkad.base.Bytes;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.lease.Checkpoint;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.Downgrade;
import dev.akkad.machine.request.LastBackup;
import dev.akkad.machine.request.NewerProtocolException;
import dev.akkad.machine.request.Principal;
import dev.akkad.machine.request.Protocol;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Request.Compare;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.wire.pb.authpb.UserAddOptions;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserAddRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.DowngradeVersionTestRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.membershippb.ClusterVersionSetRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EntryCodecTest {
    private static final long REQUEST_ID = 0xfedc_ba98_7654_3210L;
    private static final Bytes KEY = Bytes.utf8("key");
    private static final KeyRange RANGE = new KeyRange(KEY, Bytes.utf8("kez"));
    private static final Request.Put PUT = new Request.Put(KEY, Bytes.of(0, 255, 7), -5, true, false, false);

    static Stream<Request> requests() {
        return Stream.of(
                PUT,
                new Request.Put(KEY, Bytes.EMPTY, 0, false, true, true),
                new Request.Put(Bytes.EMPTY, Bytes.EMPTY, 0, false, false, false),
                new Request.Put(KEY, Bytes.wrap(new byte[300_000]), Long.MIN_VALUE, false, false, true),
                range(),
                new Request.Range(KeyRange.single(KEY), -1, false, Request.RangeOptions.DEFAULT),
                new Request.DeleteRange(RANGE, true),
                txn(),
                new Request.Txn(List.of(), List.of(), List.of()),
                new Request.Compact(7, true),
                new Request.LeaseGrant(-9, 60),
                new Request.LeaseGrant(7, 60, "history=é"),
                new AuthRequest.TenantAdd("a", Bytes.of(0xff), new Amounts(0, 1, 2), true, new Capacity(3, 4, true)),
                new AuthRequest.TenantUpdate("a", new Amounts(Amounts.UNLIMITED, Amounts.UNCHANGED, 0), Capacity.ANY),
                new AuthRequest.TenantRemove("a"),
                new Request.LeaseRevoke(Long.MAX_VALUE),
                new Request.LeaseCheckpoint(9, List.of(new Checkpoint(-7, 30), Checkpoint.clearing(8))),
                new Request.Alarm(Request.Alarm.Action.DEACTIVATE, -1, Request.AlarmType.CORRUPT),
                new Request.Alarm(Request.Alarm.Action.GET, 0, Request.AlarmType.NONE),
                new Request.Alarm(Request.Alarm.Action.GET, 0, Request.AlarmType.UNRECOGNIZED),
                new Request.PublishMember(-3, "ünï", List.of("http://a:1", "http://b:2")),
                new Request.SetClusterVersion("3.7.0"),
                new Request.SetClusterVersion("3.7.0", Protocol.SECOND),
                new Request.SetDowngrade(Downgrade.to("3.6")),
                new Request.SetDowngrade(Downgrade.CANCELLED),
                new Request.ReportBackup(new LastBackup(5, 7)),
                new Request.ReportBackup(LastBackup.NONE),
                new StandbyRequest.Transition(-1, StandbyState.Mode.SERVING, 2, 3, 4),
                new StandbyRequest.CopyCompaction(1, 2),
                new StandbyRequest.Replay(
                        1,
                        List.of(new Request.LeaseGrant(2, 3)),
                        4,
                        List.of(new StandbyRequest.Replayed(List.of(), 5)),
                        List.of(6L)));
    }

    private static Request.Range range() {
        return new Request.Range(
                RANGE,
                12,
                true,
                new Request.RangeOptions(
                        Long.MAX_VALUE,
                        Request.SortOrder.DESCEND,
                        Request.SortTarget.VALUE,
                        true,
                        true,
                        new Request.RevisionFilter(1, 2, 3, 4)));
    }

    private static Request.Txn txn() {
        List<Compare> compares = new ArrayList<>();
        for (Compare.Target target : Compare.Target.values()) {
            for (Compare.Result result : Compare.Result.values()) {
                boolean isValue = target == Compare.Target.VALUE;
                long number = isValue || target == Compare.Target.UNRECOGNIZED ? 0 : -7;
                compares.add(new Compare(result, target, RANGE, number, isValue ? KEY : Bytes.EMPTY));
            }
        }
        Request.Txn inner = new Request.Txn(List.of(), List.of(PUT), List.of(range()));
        return new Request.Txn(
                compares, List.of(PUT, new Request.Missing(), inner), List.of(new Request.DeleteRange(RANGE, false)));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void everyRequestComesBackAsItWas(Request request) {
        Bytes payload = EntryCodec.encode(REQUEST_ID, request);

        assertThat(EntryCodec.decode(payload)).isEqualTo(new EntryCodec.Decoded(REQUEST_ID, request));
    }

    @Test
    void aRequestWithoutIdComesBackWithoutOne() {
        assertThat(EntryCodec.decode(EntryCodec.encode(0, PUT)).requestId()).isZero();
        assertThat(EntryCodec.decode(EntryCodec.encode(0, txn())).requestId()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 127, 128, REQUEST_ID})
    void aPutWrittenByHandIsWhatTheGeneratedCodeWrites(long requestId) {
        List<Request.Put> puts = requests()
                .filter(Request.Put.class::isInstance)
                .map(Request.Put.class::cast)
                .toList();

        assertThat(puts)
                .allSatisfy(put -> assertThat(EntryCodec.encode(requestId, put))
                        .isEqualTo(Bytes.wrap(generated(requestId, put).toByteArray())));
    }

    @Test
    void aPutOfAnotherShapeIsReadByTheGeneratedCode() {
        InternalRaftRequest entry = generated(REQUEST_ID, PUT).toBuilder()
                .setHeader(RequestHeader.newBuilder().setID(REQUEST_ID).setUsername("root"))
                .build();

        assertThat(EntryCodec.decode(Bytes.wrap(entry.toByteArray())))
                .isEqualTo(new EntryCodec.Decoded(REQUEST_ID, new Principal("root", 0), PUT));
    }

    @Test
    void thePrincipalSurvivesARoundTrip() {
        for (Principal principal : List.of(Principal.SELF, Principal.NOBODY, new Principal("alice", 7))) {
            Bytes payload = EntryCodec.encode(REQUEST_ID, principal, PUT);

            assertThat(EntryCodec.decode(payload)).isEqualTo(new EntryCodec.Decoded(REQUEST_ID, principal, PUT));
        }
    }

    static Stream<Request> authRequests() {
        Permission permission = new Permission(Permission.Type.READWRITE, KEY, Bytes.of(0));
        Bytes hash = Bytes.utf8("$2a$10$x");
        return Stream.of(
                new AuthRequest.Enable(),
                new AuthRequest.Disable(),
                new AuthRequest.Authenticate("alice", "abc"),
                new AuthRequest.UserAdd("alice", hash, false),
                new AuthRequest.UserAdd("alice", Bytes.EMPTY, true),
                new AuthRequest.UserDelete("alice"),
                new AuthRequest.UserChangePassword("alice", hash),
                new AuthRequest.UserGrantRole("alice", "r"),
                new AuthRequest.UserRevokeRole("alice", "r"),
                new AuthRequest.RoleAdd("r"),
                new AuthRequest.RoleDelete("r"),
                new AuthRequest.RoleGrantPermission("r", permission),
                new AuthRequest.RoleRevokePermission("r", KEY, Bytes.of(0)));
    }

    @ParameterizedTest
    @MethodSource("authRequests")
    void everyChangeOfUsersAndRolesComesBackAsItWas(Request request) {
        Bytes payload = EntryCodec.encode(REQUEST_ID, request);

        assertThat(EntryCodec.decode(payload)).isEqualTo(new EntryCodec.Decoded(REQUEST_ID, request));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 49, 50, Request.Txn.LEVELS_MAX})
    void deepTransactionsAreRead(int levels) {
        Request txn = new Request.Txn(List.of(), List.of(PUT), List.of());
        for (int level = 1; level < levels; level++) {
            txn = new Request.Txn(List.of(), List.of((Request.Op) txn), List.of());
        }
        Bytes payload = EntryCodec.encode(REQUEST_ID, txn);

        assertThat(EntryCodec.isReadable(payload)).isTrue();
        assertThat(EntryCodec.decode(payload).request()).isEqualTo(txn);
    }

    @Test
    void whatThisVersionDoesNotKnowIsRefused() {
        InternalRaftRequest unknown = InternalRaftRequest.newBuilder()
                .setDowngradeVersionTest(DowngradeVersionTestRequest.getDefaultInstance())
                .build();
        Bytes whole = EntryCodec.encode(1, PUT);
        Bytes cut = Bytes.wrap(java.util.Arrays.copyOf(whole.unsafeArray(), whole.length() - 4));

        assertThatThrownBy(() -> EntryCodec.decode(Bytes.wrap(unknown.toByteArray())))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> EntryCodec.decode(Bytes.EMPTY)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> EntryCodec.decode(cut)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> EntryCodec.encode(1, new Request.Missing()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    /** As a newer release may write them: each has one part that this one does not know. */
    static Stream<Arguments> entriesOfANewerRelease() {
        UnknownFieldSet more = UnknownFieldSet.newBuilder()
                .addField(77, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                .build();
        InternalRaftRequest put = generated(REQUEST_ID, PUT);
        RequestOp op = RequestOp.newBuilder().setUnknownFields(more).build();
        TxnRequest inner = TxnRequest.newBuilder().addFailure(op).build();
        var compare =
                dev.akkad.machine.wire.pb.etcdserverpb.Compare.newBuilder().setTargetValue(7);
        return Stream.of(
                Arguments.of("a InternalRaftRequest with a field 77", entry().setUnknownFields(more)),
                Arguments.of(
                        "a PutRequest with a field 77",
                        put.toBuilder().setPut(put.getPut().toBuilder().setUnknownFields(more))),
                Arguments.of(
                        "a RequestHeader with a field 77",
                        put.toBuilder().setHeader(put.getHeader().toBuilder().setUnknownFields(more))),
                Arguments.of(
                        "a RequestOp with a field 77",
                        entry().setTxn(TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestTxn(inner)))),
                Arguments.of(
                        "a Compare with a value 7",
                        entry().setTxn(TxnRequest.newBuilder().addCompare(compare))),
                Arguments.of(
                        "a AlarmRequest with a value 7",
                        entry().setAlarm(AlarmRequest.newBuilder().setActionValue(7))),
                Arguments.of(
                        "a AlarmRequest with a value 7",
                        put.toBuilder().setAlarm(AlarmRequest.newBuilder().setActionValue(7))),
                Arguments.of(
                        "a UserAddOptions with a field 77",
                        entry().setAuthUserAdd(AuthUserAddRequest.newBuilder()
                                .setOptions(UserAddOptions.newBuilder().setUnknownFields(more)))),
                Arguments.of(
                        "a request of an unknown kind",
                        entry().setDowngradeVersionTest(DowngradeVersionTestRequest.getDefaultInstance())),
                Arguments.of(
                        "protocol 99",
                        entry().setClusterVersionSet(ClusterVersionSetRequest.newBuilder()
                                .setUnknownFields(UnknownFieldSet.newBuilder()
                                        .addField(
                                                ProtocolField.NUMBER,
                                                UnknownFieldSet.Field.newBuilder()
                                                        .addVarint(99)
                                                        .build())
                                        .build()))));
    }

    private static InternalRaftRequest.Builder entry() {
        return InternalRaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setID(REQUEST_ID));
    }

    @ParameterizedTest
    @MethodSource("entriesOfANewerRelease")
    void whatOnlyANewerReleaseKnowsIsNeverSkipped(String part, InternalRaftRequest.Builder entry) {
        assertThatThrownBy(() -> EntryCodec.decode(Bytes.wrap(entry.build().toByteArray())))
                .isInstanceOf(NewerProtocolException.class)
                .hasMessageContaining(part)
                .hasMessageContaining("only a newer release of akkad knows");
    }

    private static InternalRaftRequest generated(long requestId, Request.Put put) {
        return InternalRaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setID(requestId))
                .setPut(PutRequest.newBuilder()
                        .setKey(ByteStrings.of(put.key()))
                        .setValue(ByteStrings.of(put.value()))
                        .setLease(put.lease())
                        .setPrevKv(put.prevKv())
                        .setIgnoreValue(put.ignoreValue())
                        .setIgnoreLease(put.ignoreLease()))
                .build();
    }

    @Test
    void theFirstReleaseReadsACheckpointAsTheRevocationOfNoLease() throws Exception {
        Bytes payload = EntryCodec.encode(1, new Request.LeaseCheckpoint(9, List.of(new Checkpoint(7, 30))));
        assertThat(InternalRaftRequest.parseFrom(payload.unsafeArray()).hasLeaseRevoke())
                .isTrue();
        assertThat(EntryCodec.revokedLease(payload)).isZero();
    }

    @Test
    void damagedInput() {
        Damage.check(
                requests()
                        .map(request -> EntryCodec.encode(REQUEST_ID, request).unsafeArray())
                        .toList(),
                input -> EntryCodec.decode(Bytes.wrap(input)),
                IllegalArgumentException.class,
                NewerProtocolException.class);
    }
}
