package dev.akkad.tools.print;

import com.google.protobuf.Message;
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
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.tools.parser.Failure;
import java.io.PrintStream;
import java.util.List;

/** One output format. A response that it cannot print fails with {@code ... not supported as output format}. */
public abstract class Printer {
    protected final PrintStream out;

    Printer(PrintStream out) {
        this.out = out;
    }

    /** The result of a health check; {@code error} is empty for a healthy member. */
    public record Health(String endpoint, boolean healthy, String took, String error) {}

    /** A response and the endpoint that sent it. */
    public record At<A>(String endpoint, A answer) {}

    /** Returns the printer for a format; {@code hex} prints ids and bytes in hexadecimal. */
    public static Printer of(String format, boolean hex, PrintStream out, PrintStream err) throws Failure {
        return switch (format) {
            case "simple" -> new SimplePrinter(out, err, hex);
            case "fields" -> new FieldsPrinter(out, hex);
            case "json" -> new JsonPrinter(out, hex);
            case "protobuf" -> new ProtobufPrinter(out);
            case "table" -> new TablePrinter(out);
            default -> throw new Failure(Failure.BAD_FEATURE, "unsupported output format");
        };
    }

    static Failure unsupported(String format) {
        return new Failure(Failure.BAD_FEATURE, format + " not supported as output format");
    }

    /** The fallback for responses that the format has no special layout for. */
    protected abstract void message(Message response) throws Failure;

    public abstract void health(List<Health> members) throws Failure;

    public abstract void status(List<At<StatusResponse>> members) throws Failure;

    public abstract void hashKv(List<At<HashKVResponse>> members) throws Failure;

    /** A response that only confirms a change: {@code simple} prints the text, {@code fields} the header. */
    public void done(String text, Message response) throws Failure {
        message(response);
    }

    /** Like {@link #done}, for changes to the cluster: etcdctl has no {@code fields} output for those. */
    public void clusterChanged(String text, Message response) throws Failure {
        message(response);
    }

    public void get(RangeResponse response) throws Failure {
        message(response);
    }

    public void put(PutResponse response) throws Failure {
        message(response);
    }

    public void delete(DeleteRangeResponse response) throws Failure {
        message(response);
    }

    public void txn(TxnResponse response) throws Failure {
        message(response);
    }

    public void watch(WatchResponse response) throws Failure {
        message(response);
    }

    public void grant(LeaseGrantResponse response) throws Failure {
        message(response);
    }

    public void keepAlive(LeaseKeepAliveResponse response) throws Failure {
        message(response);
    }

    public void timeToLive(boolean showsKeys, LeaseTimeToLiveResponse response) throws Failure {
        message(response);
    }

    public void leases(LeaseLeasesResponse response) throws Failure {
        message(response);
    }

    public void memberList(MemberListResponse response) throws Failure {
        message(response);
    }

    public void alarm(AlarmResponse response) throws Failure {
        message(response);
    }

    public void authStatus(AuthStatusResponse response) throws Failure {
        message(response);
    }

    public void roleGet(String role, AuthRoleGetResponse response) throws Failure {
        message(response);
    }

    public void roleList(AuthRoleListResponse response) throws Failure {
        message(response);
    }

    public void userGet(String user, AuthUserGetResponse response) throws Failure {
        message(response);
    }

    public void userList(AuthUserListResponse response) throws Failure {
        message(response);
    }
}
