package dev.akkad.it.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.akkad.base.DaemonThreads;
import dev.akkad.it.cluster.Leftovers;
import dev.akkad.it.cluster.Shell;
import dev.akkad.it.site.Connection.Failed;
import dev.akkad.it.site.Connection.Listing;
import dev.akkad.raft.Entry;
import dev.akkad.tools.client.Login;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** etcd's Go client, in a process of {@code load remote}. */
final class GoConnection implements Connection {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Answer CLOSED = new Answer(0, "the connection was closed", 0, 0, List.of());

    record Answer(long id, String error, long revision, long number, List<Entry> entries) {}

    private final Process process;
    private final Writer calls;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, BlockingQueue<Answer>> waiting = new ConcurrentHashMap<>();

    GoConnection(Path program, Login login) {
        try {
            process = Leftovers.launch(new ProcessBuilder(
                    program.toString(),
                    "remote",
                    login.endpoints(),
                    login.folder().toString(),
                    login.password().isEmpty() ? "" : login.user(),
                    login.password()));
            if (process.inputReader().readLine() == null) {
                throw new Failed(process.errorReader().readLine());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        calls = process.outputWriter();
        DaemonThreads.start("go-answers", this::read);
    }

    private void read() {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Answer answer = JSON.readValue(line, Answer.class);
                Optional.ofNullable(waiting.get(answer.id())).ifPresent(answers -> answers.add(answer));
            }
        } catch (IOException e) {
            // The process was killed, perhaps within a line.
        }
        waiting.values().forEach(answers -> answers.add(CLOSED));
    }

    /** Returns the first answer that is the last. */
    private Answer call(Map<String, Object> fields, Duration timeout, Predicate<Answer> isLast) {
        long id = ids.incrementAndGet();
        BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
        waiting.put(id, answers);
        Map<String, Object> call = new HashMap<>(fields);
        call.putAll(Map.of("id", id, "timeout", timeout.toNanos()));
        try {
            calls.append(JSON.writeValueAsString(call)).flush();
            while (true) {
                Answer answer = answers.take();
                if (!answer.error().isEmpty()) {
                    throw new Failed(answer.error());
                }
                if (isLast.test(answer)) {
                    return answer;
                }
            }
        } catch (IOException | InterruptedException e) {
            throw new Failed(CLOSED.error());
        } finally {
            waiting.remove(id);
        }
    }

    private Answer call(String method, String key, long number, Duration timeout) {
        return call(Map.of("method", method, "key", key, "number", number), timeout, answer -> true);
    }

    @Override
    public Listing list(String prefix, Duration timeout) {
        Answer answer = call("list", prefix, 0, timeout);
        return new Listing(answer.revision(), answer.number(), answer.entries());
    }

    @Override
    public long swap(String key, long revision, Map<String, String> puts) {
        return call(Map.of("method", "swap", "key", key, "number", revision, "puts", puts), TIMEOUT, answer -> true)
                .revision();
    }

    /** The library resumes a watch by itself, and its users rely on that. */
    @Override
    public void watch(String prefix, long from, Consumer<List<Entry>> events) {
        try {
            call(Map.of("method", "watch", "key", prefix, "number", from), TIMEOUT, answer -> {
                events.accept(answer.entries());
                return false;
            });
        } catch (Failed e) {
            assertThat(e.getMessage()).as("why a watch ended").containsAnyOf("compacted", CLOSED.error());
            throw e;
        }
    }

    @Override
    public long grant(Duration ttl) {
        return call("grant", "", ttl.toSeconds(), TIMEOUT).number();
    }

    @Override
    public void renew(long lease) {
        call("renew", "", lease, TIMEOUT);
    }

    @Override
    public void revoke(long lease) {
        call("revoke", "", lease, TIMEOUT);
    }

    @Override
    public void lock(String name, long lease) {
        call("lock", name, lease, LONG_TIMEOUT);
    }

    /** Returns how many puts were acknowledged. Every watcher has then received each of those. */
    long burst(String prefix, int watchers, int puts) {
        Map<String, Object> fields = Map.of("method", "burst", "key", prefix, "number", watchers, "writes", puts);
        return call(fields, Violations.LIMIT, answer -> true).number();
    }

    /** Asks for lists, events and snapshots, and reads none until it is closed. */
    void stall(String prefix) {
        call("stall", prefix, 0, TIMEOUT);
    }

    /** Opens up to so many connections with watches, and keeps them until it is closed. Returns their number. */
    long leak(String prefix, int connections) {
        return call("leak", prefix, connections, Violations.LIMIT).number();
    }

    @Override
    public void close() {
        Shell.destroy(process);
    }
}
