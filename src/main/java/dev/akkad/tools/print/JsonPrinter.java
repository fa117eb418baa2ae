package dev.akkad.tools.print;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.Message;
import dev.akkad.base.JsonOutput;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import java.io.PrintStream;
import java.util.List;

/** {@code -w json}: one JSON value per line. */
final class JsonPrinter extends Printer {
    private final boolean hex;

    JsonPrinter(PrintStream out, boolean hex) {
        super(out);
        this.hex = hex;
    }

    @Override
    protected void message(Message response) {
        // etcdctl applies --hex to the responses of the member commands only.
        boolean hexIds = hex && response.getDescriptorForType().getName().startsWith("Member");
        out.println(GoJson.of(response, hexIds));
    }

    @Override
    public void watch(WatchResponse response) {
        String events = response.getEventsCount() == 0
                ? "null"
                : response.getEventsList().stream().map(GoJson::of).collect(joining(",", "[", "]"));
        out.println("{\"Header\":" + GoJson.of(response.getHeader()) + ",\"Events\":" + events
                + ",\"CompactRevision\":" + response.getCompactRevision() + ",\"Canceled\":" + response.getCanceled()
                + ",\"Created\":" + response.getCreated() + "}");
    }

    /** The header's fields without their braces, with a comma if there are any. */
    private static String flat(ResponseHeader header) {
        String json = GoJson.of(header);
        return json.length() == 2 ? "" : json.substring(1, json.length() - 1) + ",";
    }

    @Override
    public void grant(LeaseGrantResponse response) {
        out.println("{" + flat(response.getHeader()) + "\"ID\":" + response.getID() + ",\"TTL\":" + response.getTTL()
                + ",\"Error\":" + JsonOutput.GO.quote(response.getError()) + "}");
    }

    @Override
    public void keepAlive(LeaseKeepAliveResponse response) {
        out.println("{" + flat(response.getHeader()) + "\"ID\":" + response.getID() + ",\"TTL\":" + response.getTTL()
                + "}");
    }

    @Override
    public void timeToLive(boolean showsKeys, LeaseTimeToLiveResponse response) {
        String keys = response.getKeysCount() == 0
                ? "null"
                : response.getKeysList().stream().map(GoJson::bytes).collect(joining(",", "[", "]"));
        out.println("{" + flat(response.getHeader()) + "\"id\":" + response.getID() + ",\"ttl\":" + response.getTTL()
                + ",\"granted-ttl\":" + response.getGrantedTTL() + ",\"keys\":" + keys + "}");
    }

    @Override
    public void leases(LeaseLeasesResponse response) {
        String leases = response.getLeasesList().stream()
                .map(lease -> "{\"id\":" + lease.getID() + "}")
                .collect(joining(",", "[", "]"));
        out.println("{" + flat(response.getHeader()) + "\"leases\":" + leases + "}");
    }

    @Override
    public void health(List<Health> members) {
        out.println(members.stream()
                .map(member -> "{\"endpoint\":" + JsonOutput.GO.quote(member.endpoint()) + ",\"health\":"
                        + member.healthy()
                        + ",\"took\":" + JsonOutput.GO.quote(member.took())
                        + (member.error().isEmpty() ? "" : ",\"error\":" + JsonOutput.GO.quote(member.error())) + "}")
                .collect(joining(",", "[", "]")));
    }

    @Override
    public void status(List<At<StatusResponse>> members) {
        named("Status", members);
    }

    @Override
    public void hashKv(List<At<HashKVResponse>> members) {
        named("HashKV", members);
    }

    private void named(String name, List<? extends At<? extends Message>> members) {
        out.println(
                members.isEmpty()
                        ? "null"
                        : members.stream()
                                .map(member -> "{\"Endpoint\":" + JsonOutput.GO.quote(member.endpoint()) + ",\"" + name
                                        + "\":" + GoJson.of(member.answer()) + "}")
                                .collect(joining(",", "[", "]")));
    }
}
