package dev.akkad.tools.session;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.akkad.base.input.GoParse;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.Rpc;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.WatchStream;
import dev.akkad.tools.parser.Environment;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Parsed;
import dev.akkad.tools.parser.StandardOutput;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.print.Printer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** The context of one akkadctl command: its arguments, and a lazily created client and printer. */
public final class Session implements AutoCloseable {
    private static final int REQUEST_BYTES_MAX = 2 << 20;
    private static final Duration SLOW_CALL_TIMEOUT = Duration.ofSeconds(30);

    private final Io io;
    private final Map<String, String> environment;
    private final Parsed<Session> line;
    private final List<Client> clients = new ArrayList<>();

    private @Nullable Loops loops;
    private @Nullable Client client;
    private @Nullable Printer printer;
    private boolean environmentIsRead;

    public Session(Io io, Map<String, String> environment, Parsed<Session> line) {
        this.io = io;
        this.environment = new HashMap<>(environment);
        this.line = line;
    }

    public Io io() {
        return io;
    }

    public Parsed<Session> line() {
        return line;
    }

    public Map<String, String> environment() {
        return environment;
    }

    public Values flags() {
        return line.values();
    }

    public List<String> words() {
        return line.words();
    }

    public String word(int index) {
        return line.words().get(index);
    }

    /** An argument's exact bytes. */
    public ByteString bytes(int index) {
        return Arguments.bytes(word(index));
    }

    public Client client() throws Failure {
        if (client == null) {
            readEnvironment();
            // Reject an unknown output format before any request can take effect.
            Printer unused = printer();
            client = newClient(
                    new Client(GlobalFlags.settings(flags(), new Passwords(io)), loops()).reportingTo(this::warn));
        }
        return client;
    }

    /** A client for one endpoint, closed with the session. */
    public Client at(Address address) throws Failure {
        return newClient(client().at(List.of(address)).reportingTo(this::warn));
    }

    public Client newClient(Client fresh) {
        clients.add(fresh);
        return fresh;
    }

    public Loops loops() {
        if (loops == null) {
            loops = Loops.light("akkadctl");
        }
        return loops;
    }

    /** For flags that a file has set. The shell's variables may lead to another cluster. */
    public void ignoreVariablesOf(Set<String> flags) {
        flags.forEach(flag -> environment.remove(Environment.variable(GlobalFlags.VARIABLES, flag)));
    }

    private void readEnvironment() throws Failure {
        if (!environmentIsRead) {
            environmentIsRead = true;
            Environment.apply(environment, GlobalFlags.VARIABLES, GlobalFlags.ALL, GlobalFlags.OTHER_VARIABLES, flags())
                    .forEach(this::warn);
        }
    }

    public Printer printer() throws Failure {
        if (printer == null) {
            readEnvironment();
            printer = Printer.of(flags().text("write-out"), flags().isSet("hex"), io.out(), io.err());
        }
        return printer;
    }

    /** Flushes the output, and ends the command if it cannot be written. */
    public void flush() throws Failure {
        StandardOutput.requireWritten(io.out());
    }

    /** A deadline {@code --command-timeout} from now. */
    public Deadline deadline() throws Failure {
        readEnvironment();
        Duration limit = flags().duration("command-timeout");
        return limit.isZero() ? Deadline.NEVER : Deadline.after(limit);
    }

    /** Makes a call within {@code --command-timeout} and the message size limits. */
    public <A extends MessageLite> A call(Rpc<A> rpc, MessageLite request) throws Failure, InterruptedException {
        Client ready = client();
        long sent = flags().number("max-request-bytes");
        requireAtMost("trying to send", request, sent == 0 ? REQUEST_BYTES_MAX : sent);
        A response = call(ready, rpc, request, deadline());
        long received = flags().number("max-recv-bytes");
        requireAtMost("grpc: received", response, received == 0 ? Integer.MAX_VALUE : received);
        return response;
    }

    /** A call of a long-running command, to which {@code --command-timeout} does not apply. */
    public static <A extends MessageLite> A slowCall(Client client, Rpc<A> rpc, MessageLite request)
            throws Failure, InterruptedException {
        return call(client, rpc, request, Deadline.after(SLOW_CALL_TIMEOUT));
    }

    private static <A extends MessageLite> A call(Client client, Rpc<A> rpc, MessageLite request, Deadline deadline)
            throws Failure, InterruptedException {
        try {
            return client.call(rpc, request, deadline);
        } catch (RpcException e) {
            throw failure(Failure.ERROR, e);
        }
    }

    /** Opens a watch stream that puts each response, and its final error, into the queue; a full queue blocks it. */
    public WatchStream watchInto(BlockingQueue<Object> queue) throws Failure {
        return WatchStream.open(
                client(), response -> enqueue(queue, response), error -> enqueue(queue, error), this::warn);
    }

    public static void enqueue(BlockingQueue<Object> queue, Object item) {
        try {
            queue.put(item);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    public void println(Object line) {
        io.out().println(line);
    }

    public void warn(String text) {
        io.err().println("akkadctl: " + text);
    }

    /** Retries an idempotent call without a deadline; see {@link Client#callIdempotent}. */
    public <A extends MessageLite> A callIdempotent(Rpc<A> rpc, MessageLite request)
            throws Failure, InterruptedException {
        try {
            return client().callIdempotent(rpc, request, Deadline.NEVER);
        } catch (RpcException e) {
            throw failure(Failure.ERROR, e);
        }
    }

    private static void requireAtMost(String what, MessageLite message, long bytesMax) throws Failure {
        int bytes = message.getSerializedSize();
        if (bytes > bytesMax) {
            throw Failure.error("rpc error: code = ResourceExhausted desc = " + what + " message larger than max ("
                    + bytes + " vs. " + bytesMax + ")");
        }
    }

    /** The message of the exception's cause. */
    public static String reason(ExecutionException e) {
        Throwable cause = e.getCause();
        return String.valueOf(cause == null ? e.getMessage() : cause.getMessage());
    }

    public static Failure failure(int exitCode, RpcException e) {
        return failure(exitCode, String.valueOf(e.getMessage()), e);
    }

    /** @param text replaces the exception's message, unless the login failed */
    public static Failure failure(int exitCode, String text, RpcException e) {
        Failure failure = e.isLoginFailure()
                ? new Failure(Failure.BAD_CONNECTION, String.valueOf(e.getMessage()))
                : new Failure(exitCode, text).withCause(e);
        if (e.isLoginFailure() && e.isTransient() && e.tried().isEmpty()) {
            return failure.withHint("akkadctl: the login did not complete; it needs a majority of the members");
        }
        return e.tried().isEmpty() ? failure : failure.withHint("akkadctl: no connection: " + e.tried());
    }

    /** @throws Failure with {@code complaint} unless there are that many arguments */
    public void requireWords(int count, String message) throws Failure {
        if (words().size() != count) {
            throw Failure.arguments(message);
        }
    }

    /** Parses an argument as a lease id. */
    public long lease(int index) throws Failure {
        try {
            return GoParse.signedHex(word(index));
        } catch (IllegalArgumentException e) {
            throw Failure.arguments("bad lease ID arg (" + e.getMessage() + "), expecting ID in Hex");
        }
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
        if (loops != null) {
            loops.close();
        }
    }
}
