package dev.akkad.tools.cli.command.lease;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.client.WatchStream;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.print.Prefixes;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Interrupts;
import dev.akkad.tools.session.Session;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** lock, elect. */
public final class LockCommands {
    private static final int ELECTION_TTL_SECONDS = 60;
    private static final String CANCELLED = "context canceled";

    public static final Command<Session> LOCK = Command.<Session>of(
                    "lock",
                    "<lockname> [exec-command arg1 arg2 ...]",
                    "Acquires a named lock",
                    LockCommands::lock,
                    Flag.integer("ttl", 10, "timeout for session"),
                    Flag.on("stop-on-loss", "stop the command and its children before the lock can be lost"))
            .examples(
                    "lock mutex", "held until Ctrl-C",
                    "lock mutex -- tar -xf file.tar", "held while the command runs");

    public static final Command<Session> ELECT = Command.<Session>of(
                    "elect",
                    "<election-name> [proposal]",
                    "Observes and participates in leader election",
                    LockCommands::elect,
                    Flag.bool("listen", "observation mode").or('l'))
            .examples("elect office me", "candidate until Ctrl-C", "elect -l office", "shows each new leader");

    private LockCommands() {}

    private static void lock(Session session) throws Failure, InterruptedException {
        if (session.words().isEmpty()) {
            throw Failure.arguments("lock takes a lock name argument and an optional command to execute");
        }
        List<String> command = session.words().subList(1, session.words().size());
        try (Interrupts interrupts = new Interrupts();
                Contender contender = new Contender(session, session.flags().number("ttl"))) {
            if (!contender.waitUntilFirst(ByteString.EMPTY)) {
                throw Failure.error("mutex: session is expired");
            }
            if (command.isEmpty()) {
                hold(session, contender, "session expired");
            } else if (interrupts.ignoreFromNow()) {
                throw new InterruptedException();
            } else {
                new GuardedCommand(session, contender).run(command);
            }
        } catch (InterruptedException e) {
            throw Failure.error(CANCELLED);
        }
    }

    /** Prints the key and holds it until a signal arrives or the lease may have expired. */
    private static void hold(Session session, Contender contender, String loss) throws Failure, InterruptedException {
        RangeResponse held = contender.read();
        if (held.getKvsCount() == 0) {
            throw Failure.error("lock lost on init");
        }
        show(session, held);
        try {
            contender.awaitExpiry();
        } catch (InterruptedException e) {
            return;
        }
        throw Failure.error(loss);
    }

    private static void elect(Session session) throws Failure, InterruptedException {
        int count = session.words().size();
        if (count != 1 && count != 2) {
            throw Failure.arguments("elect takes one election name argument and an optional proposal argument");
        }
        if (session.flags().isSet("listen")) {
            if (count == 2) {
                throw Failure.arguments("proposal given but -l is set");
            }
            observe(session);
            return;
        }
        if (count == 1) {
            throw Failure.arguments("no proposal argument but -l not set");
        }
        Interrupts interrupts = new Interrupts();
        try (interrupts;
                Contender contender = new Contender(session, ELECTION_TTL_SECONDS)) {
            String loss = "elect: session expired";
            if (!contender.waitUntilFirst(session.bytes(1))) {
                throw Failure.error(loss);
            }
            hold(session, contender, loss);
        } catch (InterruptedException e) {
            throw Failure.error(CANCELLED);
        }
    }

    /** Prints each new leader, which is the oldest key, and each change of its value. */
    private static void observe(Session session) throws Failure, InterruptedException {
        ByteString prefix = Arguments.bytes(session.word(0) + "/");
        BlockingQueue<Object> changes = new LinkedBlockingQueue<>();
        RangeRequest first = RangeRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(Prefixes.end(prefix))
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1)
                .build();
        RangeResponse leader = session.call(KvCalls.RANGE, first);
        try (WatchStream watch = WatchStream.open(
                session.client(),
                response -> {
                    if (changes.isEmpty() || response.getCanceled()) {
                        changes.add(response);
                    }
                },
                changes::add,
                session::warn)) {
            watch.create(WatchCreateRequest.newBuilder()
                    .setKey(prefix)
                    .setRangeEnd(Prefixes.end(prefix))
                    .setStartRevision(leader.getHeader().getRevision() + 1)
                    .build());
            show(session, leader);
            long shown = modified(leader);
            while (true) {
                if (!(changes.take() instanceof WatchResponse response) || response.getCanceled()) {
                    throw Failure.error("elect: observer lost");
                }
                leader = session.callIdempotent(KvCalls.RANGE, first);
                if (modified(leader) != shown) {
                    shown = modified(leader);
                    show(session, leader);
                }
            }
        }
    }

    private static long modified(RangeResponse leader) {
        return leader.getKvsCount() == 0 ? 0 : leader.getKvs(0).getModRevision();
    }

    private static void show(Session session, RangeResponse leader) throws Failure {
        if (leader.getKvsCount() > 0) {
            session.printer().get(leader);
            session.flush();
        }
    }
}
