package dev.akkad.tools.cli.command.keys;

import com.google.protobuf.ByteString;
import dev.akkad.base.DaemonThreads;
import dev.akkad.base.input.GoText;
import dev.akkad.base.input.Typed;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchCreateRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.WatchStream;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Parsed;
import dev.akkad.tools.parser.Parser;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.ChildProcesses;
import dev.akkad.tools.session.Session;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** watch: a single watch, or with {@code -i} several on one stream. */
public final class WatchCommand {
    private static final List<Flag> FLAGS = List.of(
            Flag.bool("interactive", "interactive mode").or('i'),
            Flag.bool("prefix", "watch on a prefix if prefix is set"),
            Flag.integer("rev", 0, "revision to start watching"),
            Flag.bool("prev-kv", "get the previous key-value pair before the event happens"),
            Flag.bool("progress-notify", "get periodic watch progress notification from server"));

    public static final Command<Session> WATCH = Command.<Session>of(
                    "watch",
                    "[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
                    "Watches events stream on keys or prefixes",
                    WatchCommand::watch,
                    FLAGS.toArray(Flag[]::new))
            .examples(
                    "watch foo", "each change of a key",
                    "watch --prefix foo/ --rev=1", "replay from revision 1",
                    "watch foo -- sh -c 'echo $ETCD_WATCH_VALUE'", "a command for each event",
                    "watch -i", "reads watches from stdin");

    private static final String BAD_NUMBER = "bad number of arguments";

    private WatchCommand() {}

    /** A watch request and the command to run for each event. */
    private record Watch(WatchCreateRequest request, List<String> command) {
        private Watch {
            command = List.copyOf(command);
        }
    }

    private static void watch(Session session) throws Failure, InterruptedException, IOException {
        if (session.flags().isSet("interactive")) {
            interactive(session);
            return;
        }
        Watch requested = parse(session.line(), session.environment());
        BlockingQueue<Object> received = new LinkedBlockingQueue<>(1);
        WatchStream stream = session.watchInto(received);
        stream.create(requested.request());
        try (stream) {
            while (true) {
                show(session, received.take(), List.of(requested));
            }
        }
    }

    /** Prints a response and runs its watch's command; throws if the watch has ended. */
    private static void show(Session session, Object received, List<Watch> watches)
            throws Failure, InterruptedException, IOException {
        if (received instanceof RpcException failure) {
            canceled(session, String.valueOf(failure.getMessage()));
        }
        WatchResponse response = (WatchResponse) received;
        if (response.getCanceled()) {
            String reason = response.getCompactRevision() != 0
                    ? "etcdserver: mvcc: required revision has been compacted"
                    : response.getCancelReason();
            canceled(session, reason.isEmpty() ? "etcdserver: mvcc: required revision is a future revision" : reason);
        }
        session.printer().watch(response);
        session.flush();
        int id = (int) response.getWatchId();
        List<String> command = id >= 0 && id < watches.size() ? watches.get(id).command() : List.of();
        if (!command.isEmpty()) {
            for (Event event : response.getEventsList()) {
                execute(session, command, response, event);
            }
        }
    }

    private static void canceled(Session session, String reason) throws Failure {
        session.io().err().println("watch was canceled (" + reason + ")");
        throw new Failure(Failure.INTERRUPTED, "watch is canceled by the server");
    }

    private static void execute(Session session, List<String> command, WatchResponse response, Event event)
            throws Failure, InterruptedException {
        Map<String, String> variables = new HashMap<>();
        variables.put("ETCD_WATCH_REVISION", Long.toString(response.getHeader().getRevision()));
        variables.put("ETCD_WATCH_EVENT_TYPE", GoText.quote(event.getType().toString()));
        variables.put("ETCD_WATCH_KEY", GoText.quote(event.getKv().getKey().toByteArray()));
        variables.put("ETCD_WATCH_VALUE", GoText.quote(event.getKv().getValue().toByteArray()));
        int exit = ChildProcesses.run(session.io(), command, variables);
        if (exit != 0) {
            session.io()
                    .err()
                    .println(
                            "command " + GoText.quote(String.join(" ", command)) + " error (exit status " + exit + ")");
            throw Failure.silent(Failure.ERROR);
        }
    }

    /** @throws Failure worded like etcdctl's error */
    private static Watch parse(Parsed<Session> line, Map<String, String> environment) throws Failure {
        int dash = line.dash();
        List<String> words = dash < 0 ? line.words() : line.words().subList(0, dash);
        List<String> command =
                dash < 0 ? List.of() : line.words().subList(dash, line.words().size());
        String key = environment.getOrDefault("ETCDCTL_WATCH_KEY", "");
        String end = environment.getOrDefault("ETCDCTL_WATCH_RANGE_END", "");
        if (key.isEmpty() && !end.isEmpty()) {
            throw Failure.arguments("ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END=" + GoText.quote(end));
        }
        if (!key.isEmpty()) {
            if (!words.isEmpty()) {
                throw Failure.arguments(BAD_NUMBER + " (found conflicting environment key)");
            }
            words = end.isEmpty() ? List.of(key) : List.of(key, end);
        }
        if (dash >= 0 && command.isEmpty()) {
            throw Failure.arguments(BAD_NUMBER + " (found separator --, but no commands)");
        }
        if (words.isEmpty()) {
            throw Failure.arguments(BAD_NUMBER);
        }
        return new Watch(request(words, line.values()), command);
    }

    private static WatchCreateRequest request(List<String> words, Values flags) throws Failure {
        boolean isPrefix = flags.isSet("prefix");
        if (isPrefix && words.size() > 1) {
            throw Failure.arguments("`range_end` and `--prefix` are mutually exclusive");
        }
        ByteString end = words.size() > 1 ? Arguments.bytes(words.get(1)) : ByteString.EMPTY;
        Arguments.Keys keys = Arguments.Keys.of(Arguments.bytes(words.get(0)), end, isPrefix, false);
        return WatchCreateRequest.newBuilder()
                .setKey(keys.key())
                .setRangeEnd(keys.end())
                .setStartRevision(flags.number("rev"))
                .setPrevKv(flags.isSet("prev-kv"))
                .setProgressNotify(flags.isSet("progress-notify"))
                .build();
    }

    // ---- interactive

    private static void interactive(Session session) throws Failure, InterruptedException, IOException {
        // Holds responses and input lines alike, so that one thread handles both in order.
        BlockingQueue<Object> received = new LinkedBlockingQueue<>(1);
        WatchStream stream = session.watchInto(received);
        List<Watch> watches = new ArrayList<>();
        DaemonThreads.start("stdin", () -> read(session, received));
        try (stream) {
            while (true) {
                Object next = received.take();
                if (next instanceof Watch requested) {
                    watches.add(requested);
                    stream.create(requested.request());
                } else if (next instanceof String word) {
                    if (word.isEmpty()) {
                        throw new Failure(Failure.INVALID_INPUT, "error reading watch request line: EOF");
                    }
                    stream.requestProgress();
                } else {
                    show(session, next, watches);
                }
            }
        }
    }

    private static void read(Session session, BlockingQueue<Object> received) {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(session.io().in(), StandardCharsets.ISO_8859_1));
        try {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                handleLine(session, line.strip(), received);
            }
        } catch (IOException e) {
            session.io().err().println("Error: " + e.getMessage());
        }
        Session.enqueue(received, "");
    }

    private static void handleLine(Session session, String line, BlockingQueue<Object> received) {
        if (line.equals("progress")) {
            Session.enqueue(received, line);
            return;
        }
        try {
            List<String> words = TxnGrammar.words(Typed.ofLatin1(line));
            if (words.isEmpty()) {
                session.io().err().println("Invalid command " + line + " (watch and progress supported)");
                return;
            }
            if (!words.get(0).equals("watch")) {
                session.io().err().println("Invalid command " + line + " (only support watch)");
                return;
            }
            if (words.size() < 2) {
                session.io().err().println("Invalid command " + line + " (command type or key is not provided)");
                return;
            }
            Command<Session> program = Command.group("", "", List.of(WATCH));
            Parsed<Session> parsed = new Parser<>(program, List.of()).parse(words);
            Session.enqueue(received, parse(parsed, session.environment()));
        } catch (Failure e) {
            session.io().err().println("Invalid command " + line + " (" + e.text() + ")");
        }
    }
}
