package dev.akkad.tools.cli.command.lease;

import com.google.protobuf.MessageLite;
import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseGrantRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseLeasesRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveRequest;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.Session;
import java.time.Duration;
import java.util.List;

/** lease grant, revoke, owners, timetolive, list, keep-alive. */
public final class LeaseCommands {
    private static final String NOT_FOUND = "etcdserver: requested lease not found";

    public static final Command<Session> LEASE = Command.group(
            "lease",
            "Lease related commands",
            List.of(
                    Command.<Session>of("grant", "<ttl>", "Creates leases", LeaseCommands::grant)
                            .examples("lease grant 60", "a lease that expires a minute after its last keep-alive"),
                    Command.<Session>of(
                                    "revoke",
                                    "<leaseID>",
                                    "Revokes leases",
                                    LeaseCommands::revoke,
                                    Flag.text("owner", "", "revoke all leases of this client, in place of one ID"),
                                    Flag.bool("yes", "with --owner: revoke; without it the leases are only counted"))
                            .examples(
                                    "lease revoke 694d5765fc71500b",
                                    "its keys are deleted",
                                    "lease revoke --owner batch",
                                    "shows what would be revoked"),
                    Command.<Session>of("owners", "", "Shows how many leases each client holds", OwnerCommands::list)
                            .examples("lease owners", "who leaks leases; needs root"),
                    Command.<Session>of(
                                    "timetolive",
                                    "<leaseID> [options]",
                                    "Get lease information",
                                    LeaseCommands::timeToLive,
                                    Flag.bool("keys", "get keys attached to this lease"))
                            .examples("lease timetolive 694d5765fc71500b --keys", "remaining time and attached keys"),
                    Command.<Session>of("list", "", "List all active leases", LeaseCommands::list)
                            .examples("lease list", "list all"),
                    Command.<Session>of(
                                    "keep-alive",
                                    "[options] <leaseID>",
                                    "Keeps leases alive (renew)",
                                    LeaseCommands::keepAlive,
                                    Flag.bool("once", "resets the keep-alive time to its original value and exits"))
                            .examples("lease keep-alive --once 694d5765fc71500b", "renews it now")));

    private LeaseCommands() {}

    private static void grant(Session session) throws Failure, InterruptedException {
        if (session.words().isEmpty()) {
            throw Failure.arguments("lease grant command needs TTL argument");
        }
        long ttl;
        try {
            ttl = GoParse.decimal(session.word(0));
        } catch (IllegalArgumentException e) {
            throw Failure.arguments("bad TTL (" + e.getMessage() + ")");
        }
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(ttl).build();
        session.printer().grant(call(session, LeaseCalls.GRANT, request, Failure.ERROR, "failed to grant lease (%s)"));
    }

    private static void revoke(Session session) throws Failure, InterruptedException {
        if (session.flags().isGiven("owner")) {
            OwnerCommands.revoke(session);
            return;
        }
        session.requireWords(1, "lease revoke command needs 1 argument");
        long id = session.lease(0);
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        var revoked = call(session, LeaseCalls.REVOKE, request, Failure.ERROR, "failed to revoke lease (%s)");
        session.printer().done("lease " + GoText.hex16(id) + " revoked", revoked);
    }

    private static void timeToLive(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "lease timetolive command needs lease ID as argument");
        boolean showsKeys = session.flags().isSet("keys");
        LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder()
                .setID(session.lease(0))
                .setKeys(showsKeys)
                .build();
        var response = call(session, LeaseCalls.TIME_TO_LIVE, request, Failure.BAD_CONNECTION, "%s");
        session.printer().timeToLive(showsKeys, response);
    }

    private static void list(Session session) throws Failure, InterruptedException {
        LeaseLeasesRequest request = LeaseLeasesRequest.getDefaultInstance();
        session.printer().leases(call(session, LeaseCalls.LEASES, request, Failure.BAD_CONNECTION, "%s"));
    }

    /** etcdctl has its own exit code and wording for each lease command; {@code %s} stands for the cause. */
    private static <A extends MessageLite> A call(
            Session session, Rpc<A> rpc, MessageLite request, int exitCode, String wording)
            throws Failure, InterruptedException {
        try {
            return session.client().call(rpc, request, session.deadline());
        } catch (RpcException e) {
            throw Session.failure(exitCode, wording.replace("%s", String.valueOf(e.getMessage())), e);
        }
    }

    private static void keepAlive(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "lease keep-alive command needs lease ID as argument");
        long id = session.lease(0);
        boolean isOnce = session.flags().isSet("once");
        try (KeepAlive keepAlive = new KeepAlive(session.client(), id)) {
            Deadline deadline = session.deadline();
            for (boolean goesOn = true; goesOn; goesOn = !isOnce) {
                LeaseKeepAliveResponse response = keepAlive.renew(deadline);
                if (response.getTTL() <= 0) {
                    if (isOnce) {
                        throw new Failure(Failure.BAD_CONNECTION, NOT_FOUND);
                    }
                    break;
                }
                session.printer().keepAlive(response);
                if (!isOnce) {
                    session.flush();
                    deadline = Deadline.after(Duration.ofSeconds(response.getTTL()));
                    keepAlive.awaitNextRenewal(response.getTTL());
                }
            }
        } catch (RpcException e) {
            throw Session.failure(Failure.BAD_CONNECTION, e);
        }
        if (!isOnce && session.flags().text("write-out").equals("simple")) {
            session.println("lease " + GoText.hex16(id) + " expired or revoked.");
        }
    }
}
