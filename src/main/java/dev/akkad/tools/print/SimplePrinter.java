package dev.akkad.tools.print;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.akkad.base.input.GoText;
import dev.akkad.base.input.Typed;
import dev.akkad.machine.wire.pb.authpb.Permission;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmMember;
import dev.akkad.machine.wire.pb.etcdserverpb.AlarmResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthRoleListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthStatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserGetResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.AuthUserListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.PutResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseOp;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.parser.Failure;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;

/** {@code -w simple}, the default. Keys and values are written as raw bytes. */
public final class SimplePrinter extends Printer {
    private final PrintStream err;
    private final boolean hex;
    private boolean valuesOnly;

    SimplePrinter(PrintStream out, PrintStream err, boolean hex) {
        super(out);
        this.err = err;
        this.hex = hex;
    }

    /** Omits keys from all further output. */
    public void printValuesOnly() {
        valuesOnly = true;
    }

    @Override
    protected void message(Message response) throws Failure {
        throw unsupported("simple");
    }

    private void bytes(ByteString value) {
        if (hex) {
            out.println(GoText.hexEscapes(value.toByteArray()));
        } else {
            byte[] raw = value.toByteArray();
            out.write(raw, 0, raw.length);
            out.println();
        }
    }

    private void keyValue(KeyValue keyValue) {
        if (!valuesOnly) {
            bytes(keyValue.getKey());
        }
        bytes(keyValue.getValue());
    }

    @Override
    public void done(String text, Message response) {
        out.println(text);
    }

    @Override
    public void clusterChanged(String text, Message response) {
        out.println(text);
    }

    @Override
    public void get(RangeResponse response) {
        response.getKvsList().forEach(this::keyValue);
    }

    @Override
    public void put(PutResponse response) {
        out.println("OK");
        if (response.hasPrevKv()) {
            keyValue(response.getPrevKv());
        }
    }

    @Override
    public void delete(DeleteRangeResponse response) {
        out.println(response.getDeleted());
        response.getPrevKvsList().forEach(this::keyValue);
    }

    @Override
    public void txn(TxnResponse response) {
        out.println(response.getSucceeded() ? "SUCCESS" : "FAILURE");
        for (ResponseOp each : response.getResponsesList()) {
            out.println();
            switch (each.getResponseCase()) {
                case RESPONSE_RANGE -> get(each.getResponseRange());
                case RESPONSE_PUT -> put(each.getResponsePut());
                case RESPONSE_DELETE_RANGE -> delete(each.getResponseDeleteRange());
                case RESPONSE_TXN -> txn(each.getResponseTxn());
                case RESPONSE_NOT_SET -> out.println("unexpected response");
            }
        }
    }

    @Override
    public void watch(WatchResponse response) {
        boolean isProgress = response.getEventsCount() == 0
                && !response.getCanceled()
                && !response.getCreated()
                && response.getCompactRevision() == 0;
        if (isProgress) {
            out.println("progress notify: " + response.getHeader().getRevision());
        }
        for (Event event : response.getEventsList()) {
            out.println(event.getType());
            if (event.hasPrevKv()) {
                keyValue(event.getPrevKv());
            }
            keyValue(event.getKv());
        }
    }

    @Override
    public void grant(LeaseGrantResponse response) {
        out.println("lease " + GoText.hex16(response.getID()) + " granted with TTL(" + response.getTTL() + "s)");
    }

    @Override
    public void keepAlive(LeaseKeepAliveResponse response) {
        out.println("lease " + GoText.hex16(response.getID()) + " keepalived with TTL(" + response.getTTL() + ")");
    }

    @Override
    public void timeToLive(boolean showsKeys, LeaseTimeToLiveResponse response) {
        String lease = "lease " + GoText.hex16(response.getID());
        if (response.getGrantedTTL() == 0) {
            out.println(lease + " already expired");
            return;
        }
        String keys = response.getKeysList().stream()
                .map(key -> Typed.text(key.toByteArray()))
                .collect(Collectors.joining(" ", ", attached keys([", "])"));
        out.println(lease + " granted with TTL(" + response.getGrantedTTL() + "s), remaining(" + response.getTTL()
                + "s)" + (showsKeys ? keys : ""));
    }

    @Override
    public void leases(LeaseLeasesResponse response) {
        out.println("found " + response.getLeasesCount() + " leases");
        response.getLeasesList().forEach(lease -> out.println(GoText.hex16(lease.getID())));
    }

    @Override
    public void memberList(MemberListResponse response) {
        Rows.members(response).forEach(row -> out.println(String.join(", ", row)));
    }

    @Override
    public void health(List<Health> members) {
        for (Health member : members) {
            if (member.error().isEmpty()) {
                out.println(
                        member.endpoint() + " is healthy: successfully committed proposal: took = " + member.took());
            } else {
                err.println(member.endpoint() + " is unhealthy: failed to commit proposal: " + member.error());
            }
        }
    }

    @Override
    public void status(List<At<StatusResponse>> members) {
        Rows.status(members).forEach(row -> out.println(String.join(", ", row)));
    }

    @Override
    public void hashKv(List<At<HashKVResponse>> members) {
        Rows.hashes(members).forEach(row -> out.println(String.join(", ", row)));
    }

    @Override
    public void alarm(AlarmResponse response) {
        for (AlarmMember alarm : response.getAlarmsList()) {
            String member = alarm.getMemberID() == 0 ? "" : "memberID:" + Long.toUnsignedString(alarm.getMemberID());
            out.println((member + " alarm:" + alarm.getAlarm()).strip());
        }
    }

    @Override
    public void authStatus(AuthStatusResponse response) {
        out.println("Authentication Status: " + response.getEnabled());
        out.println("AuthRevision: " + Long.toUnsignedString(response.getAuthRevision()));
    }

    @Override
    public void roleGet(String role, AuthRoleGetResponse response) {
        out.println("Role " + role);
        boolean isRoot = role.equals("root") && response.getPermCount() == 0;
        out.println("KV Read:");
        if (isRoot) {
            out.println("\t[, <open ended>");
        }
        permissions(response, Permission.Type.READ);
        out.println("KV Write:");
        if (isRoot) {
            out.println("\t[, <open ended>");
        }
        permissions(response, Permission.Type.WRITE);
    }

    private void permissions(AuthRoleGetResponse response, Permission.Type type) {
        for (Permission permission : response.getPermList()) {
            if (permission.getPermType() == type || permission.getPermType() == Permission.Type.READWRITE) {
                out.println("\t" + interval(permission.getKey(), permission.getRangeEnd()));
            }
        }
    }

    private static String interval(ByteString key, ByteString end) {
        String first = Typed.text(key.toByteArray());
        if (end.isEmpty()) {
            return first;
        }
        String text = "[" + first
                + (end.equals(Prefixes.ALL) ? ", <open ended>" : ", " + Typed.text(end.toByteArray()) + ")");
        return !key.isEmpty() && end.equals(Prefixes.end(key)) ? text + " (prefix " + first + ")" : text;
    }

    @Override
    public void roleList(AuthRoleListResponse response) {
        response.getRolesList().forEach(out::println);
    }

    @Override
    public void userGet(String user, AuthUserGetResponse response) {
        out.println("User: " + user);
        out.println("Roles:"
                + response.getRolesList().stream().map(role -> " " + role).collect(Collectors.joining()));
    }

    @Override
    public void userList(AuthUserListResponse response) {
        response.getUsersList().forEach(out::println);
    }
}
