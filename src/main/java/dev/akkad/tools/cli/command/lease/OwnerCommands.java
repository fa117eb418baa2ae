package dev.akkad.tools.cli.command.lease;

import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseRevokeRequest;
import dev.akkad.machine.wire.pb.tenantpb.LeaseOwnersRequest;
import dev.akkad.machine.wire.pb.tenantpb.LeaseOwnersResponse;
import dev.akkad.machine.wire.pb.tenantpb.LeaseOwnersResponse.Held;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.LeaseCalls;
import dev.akkad.tools.client.Rpcs.TenantCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.GoJson;
import dev.akkad.tools.print.Table;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** {@code lease owners} and {@code lease revoke --owner}. */
final class OwnerCommands {
    private static final int REVOCATIONS_IN_FLIGHT = 128;

    private OwnerCommands() {}

    static void list(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "lease owners command accepts no arguments");
        LeaseOwnersResponse response = session.call(TenantCalls.LEASE_OWNERS, LeaseOwnersRequest.getDefaultInstance());
        if (session.flags().text("write-out").equals("json")) {
            session.println(GoJson.of(response));
            return;
        }
        List<List<String>> rows = response.getOwnersList().stream()
                .map(owner -> List.of(
                        owner.getName().isEmpty() ? "(no owner)" : Visible.line(owner.getName()),
                        Long.toString(owner.getLeases())))
                .toList();
        session.io().out().print(Table.text(List.of("owner", "leases"), rows));
        session.println(response.getTotal() + " in all; to revoke those of one owner, use lease revoke --owner NAME");
    }

    /** By id and not in one entry, because members may differ in which owners they know. */
    static void revoke(Session session) throws Failure, InterruptedException {
        String owner = session.flags().text("owner");
        if (owner.isEmpty() || !session.words().isEmpty()) {
            throw Failure.arguments("lease revoke --owner needs a client's name, and takes no lease ID");
        }
        List<Held> leases = heldBy(session, owner);
        if (leases.isEmpty()) {
            throw Failure.error(owner + " holds no lease; akkadctl lease owners lists the clients that do");
        }
        long keys = leases.stream().mapToLong(Held::getKeys).sum();
        session.println("leases of %s: %d; keys attached to them: %d".formatted(owner, leases.size(), keys));
        if (session.flags().isSet("yes")) {
            revokeAll(session, leases);
            session.println("revoked them all, and deleted their keys");
        } else {
            session.println("Revoking them deletes those keys, and ends the locks of every program with that name.");
            session.println("Nothing was changed; to do it, add --yes");
        }
    }

    private static List<Held> heldBy(Session session, String owner) throws Failure, InterruptedException {
        List<Held> all = new ArrayList<>();
        LeaseOwnersRequest.Builder request = LeaseOwnersRequest.newBuilder().setOwner(owner);
        while (true) {
            List<Held> page =
                    session.call(TenantCalls.LEASE_OWNERS, request.build()).getLeasesList();
            all.addAll(page);
            if (page.isEmpty() || page.getLast().getId() == Long.MAX_VALUE) {
                return all;
            }
            request.setFirst(page.getLast().getId() + 1);
        }
    }

    private static void revokeAll(Session session, List<Held> leases) throws Failure, InterruptedException {
        BlockingQueue<Optional<RpcException>> ends = new LinkedBlockingQueue<>();
        int sent = 0;
        for (int revoked = 0; revoked < leases.size(); revoked++) {
            try {
                for (; sent < Math.min(leases.size(), revoked + REVOCATIONS_IN_FLIGHT); sent++) {
                    send(session, leases.get(sent), ends);
                }
                awaitOne(session, ends);
            } catch (RpcException e) {
                throw Session.failure(Failure.ERROR, e)
                        .withHint("akkadctl: at least " + revoked + " are revoked; repeat the command for the rest");
            }
        }
    }

    private static void send(Session session, Held lease, BlockingQueue<Optional<RpcException>> ends)
            throws Failure, RpcException, InterruptedException {
        session.client()
                .open(
                        LeaseCalls.REVOKE,
                        LeaseRevokeRequest.newBuilder().setID(lease.getId()).build(),
                        true,
                        List.of(),
                        Runnable::run,
                        _ -> {},
                        failure -> ends.add(Optional.ofNullable(failure)),
                        session.deadline());
    }

    /** A lease that has expired meanwhile counts as revoked. */
    private static void awaitOne(Session session, BlockingQueue<Optional<RpcException>> ends)
            throws Failure, RpcException, InterruptedException {
        Optional<RpcException> end = ends.poll(session.deadline().atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
        if (end == null) {
            throw RpcException.timedOut("");
        }
        if (end.isPresent() && end.get().code() != GrpcCode.NOT_FOUND) {
            throw end.get();
        }
    }
}
