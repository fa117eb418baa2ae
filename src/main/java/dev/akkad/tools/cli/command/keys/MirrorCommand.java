package dev.akkad.tools.cli.command.keys;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.DeleteRangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.WatchStream;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.DestinationFlags;
import dev.akkad.tools.session.Pages;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** make-mirror: copies the existing keys, then applies each source revision as a transaction at the destination. */
public final class MirrorCommand {

    private static final long REPORT_SECONDS = 30;

    private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";

    public static final Command<Session> MAKE_MIRROR = Command.<Session>of(
                    "make-mirror",
                    "[options] <destination>",
                    "Makes a mirror at the destination etcd cluster",
                    MirrorCommand::mirror,
                    Flag.text("prefix", "", "key-value prefix to mirror"),
                    Flag.integer("rev", 0, "specify the kv revision to start to mirror"),
                    Flag.integer("max-txn-ops", 128, "maximum number of operations permitted in a transaction"),
                    Flag.text("dest-prefix", "", "destination prefix to mirror a prefix to a different prefix"),
                    Flag.bool("no-dest-prefix", "mirror key-values to the root of the destination cluster"))
            .with(DestinationFlags.ALL)
            .examples("make-mirror 10.0.0.7:2379 --prefix=foo/", "runs until Ctrl-C");

    private final Session session;
    private final Client target;
    private final String prefix;
    private final ByteString targetPrefix;
    private final int operationsMax;
    private long total;
    private long reportedNanos = System.nanoTime();

    private MirrorCommand(Session session, Client target) {
        Values flags = session.flags();
        this.session = session;
        this.target = target;
        this.prefix = flags.text("prefix");
        String other = flags.text("dest-prefix");
        this.targetPrefix = Arguments.bytes(flags.isSet("no-dest-prefix") ? "" : other.isEmpty() ? prefix : other);
        this.operationsMax = (int) Math.max(1, flags.number("max-txn-ops"));
    }

    private static void mirror(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "make-mirror takes one destination argument");
        Values flags = session.flags();
        if (flags.isSet("no-dest-prefix") && !flags.text("dest-prefix").isEmpty()) {
            throw Failure.arguments(
                    "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one");
        }
        Client target = session.newClient(
                new Client(DestinationFlags.settings(session, List.of(session.word(0))), session.loops())
                        .reportingTo(session::warn));
        new MirrorCommand(session, target).run();
    }

    private void run() throws Failure, InterruptedException {
        long from = session.flags().number("rev");
        if (from <= 0) {
            from = copy() + 1;
        }
        follow(from);
    }

    /** Copies all keys as of one revision, and returns that revision. */
    private long copy() throws Failure, InterruptedException {
        Progress progress = new Progress(session.io(), "mirroring");
        Pages.Source source = request -> Session.slowCall(session.client(), KvCalls.RANGE, request);
        long revision = Pages.after(source, Arguments.bytes(prefix), ByteString.EMPTY, 0, (keyValue, scan) -> {
            Session.slowCall(target, KvCalls.PUT, put(keyValue));
            progress.at(++total, scan.keys());
            report();
        });
        progress.end();
        return revision;
    }

    private void follow(long from) throws Failure, InterruptedException {
        Arguments.Keys all = Arguments.Keys.withPrefix(Arguments.bytes(prefix));
        BlockingQueue<Object> received = new LinkedBlockingQueue<>(1);
        try (WatchStream watch = session.watchInto(received)) {
            watch.create(WatchCreateRequest.newBuilder()
                    .setKey(all.key())
                    .setRangeEnd(all.end())
                    .setStartRevision(from)
                    .build());
            while (true) {
                Object next = received.poll(REPORT_SECONDS, TimeUnit.SECONDS);
                if (next instanceof RpcException failure) {
                    throw Session.failure(Failure.ERROR, failure);
                }
                if (next instanceof WatchResponse response) {
                    if (response.getCanceled()) {
                        boolean isCompacted = response.getCompactRevision() != 0;
                        throw Failure.error(isCompacted ? COMPACTED : response.getCancelReason());
                    }
                    apply(response.getEventsList());
                }
                report();
            }
        }
    }

    private void apply(List<Event> events) throws Failure, InterruptedException {
        List<RequestOp> operations = new ArrayList<>();
        long revision = 0;
        for (Event event : events) {
            long next = event.getKv().getModRevision();
            if (!operations.isEmpty() && (next != revision || operations.size() == operationsMax)) {
                commit(operations);
            }
            revision = next;
            operations.add(operation(event));
            total++;
        }
        commit(operations);
    }

    private void commit(List<RequestOp> operations) throws Failure, InterruptedException {
        if (!operations.isEmpty()) {
            Session.slowCall(
                    target,
                    KvCalls.TXN,
                    TxnRequest.newBuilder().addAllSuccess(operations).build());
            operations.clear();
        }
    }

    private RequestOp operation(Event event) {
        if (event.getType() == Event.EventType.DELETE) {
            return RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(destinationKey(event.getKv().getKey())))
                    .build();
        }
        return RequestOp.newBuilder().setRequestPut(put(event.getKv())).build();
    }

    /** Leases are not mirrored: they would expire at the destination while the source keeps the key. */
    private PutRequest put(KeyValue keyValue) {
        return PutRequest.newBuilder()
                .setKey(destinationKey(keyValue.getKey()))
                .setValue(keyValue.getValue())
                .build();
    }

    private ByteString destinationKey(ByteString key) {
        return targetPrefix.concat(key.substring(Arguments.bytes(prefix).size()));
    }

    private void report() {
        long now = System.nanoTime();
        if (now - reportedNanos >= TimeUnit.SECONDS.toNanos(REPORT_SECONDS)) {
            reportedNanos = now;
            session.println(total);
            session.io().out().flush();
        }
    }
}
