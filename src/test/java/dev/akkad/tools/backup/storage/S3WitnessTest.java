package dev.akkad.tools.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Eventually;
import dev.akkad.Slow;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.consensus.witness.WitnessStore;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.BackupFlags;
import java.io.IOException;
import java.net.ProxySelector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
final class S3WitnessTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private MockS3 server;
    private WitnessStore store;

    @BeforeEach
    void start() throws Exception {
        server = new MockS3();
        store = open(Map.of(), PATIENCE);
    }

    private WitnessStore open(Map<String, String> environment, Duration timeout) throws Exception {
        Values flags = new Values(BackupFlags.STORAGE);
        BackupFile.read(server.witnessFile(directory)).offerTo(flags, name -> true);
        S3Settings settings = S3Settings.of(flags, environment);
        return new ThreadedWitness(new S3Witness(settings, new Targets.Bucket("bucket", "w/"), timeout), 1, PATIENCE);
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void theFirstWriteStaysAndEveryPageIsListed() {
        assertThat(store.read("f/1").join()).isEmpty();
        assertThat(store.create("f/1", "a").join()).isTrue();
        assertThat(store.create("f/1", "b").join()).isFalse();
        assertThat(store.create("g/2", "c").join()).isTrue();

        assertThat(store.read("f/1").join()).contains("a");
        assertThat(store.list().join()).containsExactlyInAnyOrder("f/1", "g/2");
    }

    @ParameterizedTest
    @CsvSource({
        "REFUSE_CONDITIONS, refuses writes with If-None-Match, false",
        "REFUSE_CHECKSUMS, 'refuses Content-MD5, which guards every write; choose a general purpose bucket', false",
        "REFUSE_ENCRYPTION, KMS is not configured, false",
        "CONFLICT, another write is under way, false",
        "FAIL, HTTP 503, false",
        "LOSE_ANSWER, s3://bucket/w/f/1, true"
    })
    void aWriteThatFailsWasSentOnceWithItsCondition(MockS3.Writes behaviour, String reason, boolean exists) {
        store.list().join(); // the JDK is keenest to repeat a request on a connection that it has reused
        server.set(behaviour);

        assertThatThrownBy(store.create("f/1", "a")::join).hasMessageContaining(reason);

        assertThat(store.read("f/1").join().isPresent()).isEqualTo(exists);
        assertThat(server.conditions()).containsExactly("*");
    }

    @Test
    void aWriteWithoutAnAnswerTimesOutAndIsNotRepeated() throws Exception {
        server.set(MockS3.Writes.NEVER_ANSWER);

        assertThatThrownBy(open(Map.of(), Duration.ofMillis(200)).create("f/1", "a")::join)
                .hasMessageContaining("timed out");

        Eventually.holds("the write has arrived", () -> store.read("f/1").join().isPresent());
        assertThat(server.conditions()).containsExactly("*");
    }

    @Test
    void aConflictCountsAsExistingOnceTheObjectCanBeRead() {
        store.create("f/1", "a").join();
        server.set(MockS3.Writes.CONFLICT);

        assertThat(store.create("f/1", "b").join()).isFalse();
    }

    @Test
    void theProbeFindsIgnoredConditions() {
        WitnessClient client = new WitnessClient(store);
        assertThat(client.obeysConditions(1, 0, 2).join()).isTrue();
        server.set(MockS3.Writes.IGNORE_CONDITIONS);

        assertThat(client.obeysConditions(1, 0, 2).join()).isFalse();
    }

    @Test
    void credentialsMayComeLate() throws IOException {
        Files.delete(directory.resolve("keys"));
        assertThatThrownBy(store.list()::join).hasMessageContaining("keys: no such file");
        server.witnessFile(directory);

        assertThat(store.list().join()).isEmpty();
    }

    @Test
    void aProxyServesOnlyTheWitness() throws Exception {
        ProxySelector before = ProxySelector.getDefault();
        try (MockS3 proxy = new MockS3()) {
            open(Map.of("HTTP_PROXY", proxy.endpoint()), PATIENCE)
                    .create("f/1", "a")
                    .join();

            assertThat(proxy.conditions()).hasSize(1);
            assertThat(ProxySelector.getDefault()).isSameAs(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"200, 1000", "1000, 3000", "9000, 9000"})
    void theTimeOutFollowsTheLastRequest(int elapsed, int next) {
        GrowingTimeout timeout = new GrowingTimeout(Duration.ofSeconds(1));
        assertThat(timeout.millis()).isEqualTo(1_000);
        timeout.observe(Duration.ofMillis(elapsed));

        assertThat(timeout.millis()).isEqualTo(next);
    }
}
