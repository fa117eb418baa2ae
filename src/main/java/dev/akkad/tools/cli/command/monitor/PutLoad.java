package dev.akkad.tools.cli.command.monitor;

import com.google.protobuf.ByteString;
import dev.akkad.base.DaemonThreads;
import dev.akkad.machine.wire.pb.etcdserverpb.PutRequest;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.Latencies;
import dev.akkad.tools.load.LoadClient;
import dev.akkad.tools.load.Worker;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The puts of etcdctl's checks, from clients that each have their own connection and login. */
final class PutLoad {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final long PROGRESS_MILLIS = 100;

    /** @param errors the number of failures by message */
    record Result(Latencies latencies, double seconds, Map<String, Long> errors) {}

    /** A client blocks while it connects, so this is no event loop. It drops answers that come after a failure. */
    private final Worker worker = new Worker(
            new ScheduledThreadPoolExecutor(1, DaemonThreads.factory("load"), new ThreadPoolExecutor.DiscardPolicy()),
            System.nanoTime());

    private final Lane lane = worker.lane();
    private final Map<String, Long> errors = new TreeMap<>();
    private final AtomicLong sent = new AtomicLong();
    private final ByteString prefix;
    private final int keyBytes;
    private final ByteString value;

    PutLoad(String prefix, int keyBytes, int valueBytes) {
        this.prefix = Arguments.bytes(prefix);
        this.keyBytes = keyBytes;
        this.value = ByteString.copyFrom(new byte[valueBytes]);
    }

    /** @param perSecond rate limit; 0 for none */
    Result run(Client model, int clients, long total, int perSecond, Progress progress)
            throws Failure, InterruptedException {
        List<Client> copies = Stream.generate(model::copy).limit(clients).toList();
        copies.forEach(client -> worker.clients().add(new Writer(client)));
        long startNanos = System.nanoTime();
        if (perSecond > 0) {
            Worker.pace(List.of(worker), startNanos, perSecond);
        }
        try {
            worker.begin(startNanos, startNanos, total);
            while (!awaitEnd()) {
                progress.at(sent.get(), total);
            }
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            return new Result(worker.tally().get().latencies(), seconds, Map.copyOf(errors));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RpcException unconnected) {
                throw Session.failure(Failure.ERROR, unconnected);
            }
            throw new IllegalStateException(e.getCause());
        } finally {
            worker.thread().shutdownNow();
            copies.forEach(Client::close);
        }
    }

    /** Waits a moment, and returns whether the load has ended. */
    private boolean awaitEnd() throws ExecutionException, InterruptedException {
        try {
            lane.idle().get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** A key ends with a random varint padded with zeros, as etcdctl's do. */
    private PutRequest nextPut() {
        byte[] key = new byte[keyBytes];
        long number = lane.random().nextLong() >>> 1;
        int i = 0;
        for (; number >= 0x80; number >>>= 7) {
            key[i++] = (byte) (number & 0x7f | 0x80);
        }
        key[i] = (byte) number;
        return PutRequest.newBuilder()
                .setKey(prefix.concat(ByteString.copyFrom(key)))
                .setValue(value)
                .build();
    }

    private final class Writer implements LoadClient {
        private final Client client;

        private Writer(Client client) {
            this.client = client;
        }

        @Override
        public boolean canSend() {
            return !lane.idle().isDone();
        }

        /** Like etcdctl, it times a put from when it is sent, and not from when it was due. */
        @Override
        public void send(long dueNanos) {
            PutRequest put = nextPut();
            long startNanos = System.nanoTime();
            sent.incrementAndGet();
            try {
                client.open(
                        KvCalls.PUT,
                        put,
                        true,
                        List.of(),
                        Runnable::run,
                        response -> {},
                        failure -> ended(startNanos, failure),
                        Deadline.after(CONNECT_TIMEOUT));
            } catch (RpcException | InterruptedException | RuntimeException e) {
                lane.idle().completeExceptionally(e);
            }
        }

        /** The clock is read on the event loop, because the worker may be waiting for another client's connection. */
        private void ended(long startNanos, @Nullable RpcException failure) {
            long endNanos = System.nanoTime();
            worker.execute(() -> {
                if (failure == null) {
                    lane.succeeded(startNanos, endNanos);
                } else {
                    errors.merge(String.valueOf(failure.getMessage()), 1L, Long::sum);
                }
                lane.next(this, System.nanoTime());
            });
        }
    }
}
