package dev.akkad.api.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.pb.clientspb.AuditChange;
import dev.akkad.machine.wire.pb.clientspb.AuditRequest;
import dev.akkad.machine.wire.pb.clientspb.AuditResponse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
final class AuditLogTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Disk disk = new Disk();

    private record Someone(String client, String remote, String method) implements AuditLog.Caller {}

    private static final class Disk implements AuditStorage {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Semaphore responsive = new Semaphore(1);
        private volatile boolean isFull;

        @Override
        public void append(byte[] lines) throws IOException {
            responsive.acquireUninterruptibly();
            responsive.release();
            if (isFull) {
                throw new IOException("No space left on device");
            }
            bytes.write(lines);
        }

        @Override
        public void sync() {}

        @Override
        public void read(FileReader reader) throws IOException {
            reader.read(new ByteArrayInputStream(bytes.toByteArray()));
        }

        @Override
        public void close() {}

        List<String> lines() {
            return bytes.toString(UTF_8).lines().toList();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullOrHangingDiskBlocksNobodyAndTheDroppedLinesAreCounted(boolean isFull) throws InterruptedException {
        disk.isFull = isFull;
        disk.responsive.acquire(isFull ? 0 : 1);
        AuditWriter writer = new AuditWriter(disk);
        writer.start();
        AuditFields line = new AuditFields().text("key", "k".repeat(256));
        int added = (int) AuditWriter.QUEUE_BYTES_MAX / 256;

        IntStream.range(0, added).forEach(each -> writer.add(line));
        Eventually.holds("a failure is known", () -> writer.isFailing() == isFull);
        disk.isFull = false;
        disk.responsive.release();
        Eventually.holds(
                "the gap is marked",
                () -> disk.bytes.toString(UTF_8).endsWith(",\"dropped\":" + writer.dropped() + "}\n"));
        writer.close(LIMIT);

        assertThat(writer.dropped())
                .isPositive()
                .isEqualTo(added - (disk.lines().size() - 1));
    }

    @Test
    void anyKeyMakesOneLineAndCanBeReadBack() throws IOException {
        Random random = new Random(1);
        ObjectMapper json = new ObjectMapper();
        for (int round = 0; round < 500; round++) {
            byte[] key = new byte[random.nextInt(300)];
            random.nextBytes(key);
            String line = "{\"n\":0" + new AuditFields().bytes("key", Bytes.wrap(key)) + "}";

            assertThat(line).doesNotContainPattern("[\\p{C}\\p{Zl}\\p{Zp}]");
            assertThat(AuditText.decode(json.readTree(line).get("key").asText()))
                    .isEqualTo(Bytes.wrap(Arrays.copyOf(key, Math.min(key.length, 256))));
        }
        assertThat(new AuditFields().text("key", "/gr\u00fcn\n")).hasToString(",\"key\":\"/gr\u00fcn\\\\x0a\"");
    }

    @Test
    void aWriteThatTimesOutIsUnknownWithBothBranches() {
        try (AuditLog log = AuditLog.start(new AuditPolicy(false, List.of()), disk, name -> false)) {
            AuditedReply reply = new AuditedReply(log, new Someone("a", "b:1", "Txn"), true, true, outcome -> {});
            reply.describe(new Request.Txn(List.of(), List.of(delete("then")), List.of(delete("else"))));
            reply.complete(new Outcome.Refused(EtcdError.TIMEOUT));

            AuditResponse found = log.search(
                            AuditRequest.newBuilder()
                                    .setKey(ByteString.copyFromUtf8("else"))
                                    .build(),
                            () -> true)
                    .orElseThrow()
                    .toCompletableFuture()
                    .join();

            assertThat(found.getChanges(0).getLine())
                    .contains("\"then\"")
                    .doesNotContain("revision")
                    .endsWith("\"result\":\"UNKNOWN\"}");
        }
    }

    @Test
    void onlyARequestWhollyUnderASkippedPrefixIsSkipped() {
        AuditPolicy policy = new AuditPolicy(false, List.of(Bytes.utf8("/l/")));

        assertThat(policy.includes(true, delete("/l/"))).isFalse();
        assertThat(List.of(
                        delete("/l"),
                        new Request.DeleteRange(new KeyRange(Bytes.utf8("/l/"), KeyRange.OPEN_END), false),
                        new Request.Txn(List.of(), List.of(delete("/l/")), List.of(delete("/m/"))),
                        new Request.LeaseRevoke(1)))
                .allMatch(request -> policy.includes(true, request));
    }

    @Test
    void aSearchBlamesNobodyForTheSameRevisionOfARestoredCluster() throws IOException {
        String lines = """
                {"client":"earlier","key":"other","revision":7,"result":"OK"}
                {"client":"torn","key":"k","rev
                {"client":"culprit","key":"a","end":"z","deleted":3,"revision":7,"result":"OK"}
                {"client":"too late","key":"a","end":"z","deleted":1,"revision":9,"result":"OK"}
                {"client":"denied","key":"k","result":"DENIED"}
                """;
        AuditSearch search = new AuditSearch(
                AuditRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k"))
                        .addRevisions(7)
                        .setLimit(9)
                        .build(),
                () -> true);

        search.read(new ByteArrayInputStream(lines.getBytes(UTF_8)));

        assertThat(search.response().getChangesList())
                .extracting(AuditChange::getClient)
                .containsExactly("culprit");
    }

    private static Request.Op delete(String prefix) {
        return new Request.DeleteRange(KeyRange.prefixed(Bytes.utf8(prefix)), false);
    }
}
