package dev.akkad.embed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.embed.jetcd.Etcd;
import dev.akkad.embed.jetcd.EtcdClusterExtension;
import dev.akkad.embed.junit.AkkadExtension;
import dev.akkad.embed.junit.AkkadTest;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs small test classes in a JUnit of their own, and looks at the clusters that they got. */
@SharesTheMachine
@Group.Embedding
final class AkkadExtensionIT {
    private static final List<AkkadCluster> SEEN = new CopyOnWriteArrayList<>();

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private TestExecutionSummary run(Class<?> tests) {
        return run(tests, Map.of());
    }

    private TestExecutionSummary run(Class<?> tests, Map<String, String> parameters) {
        SEEN.clear();
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        PrintStream err = System.err;
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(tests))
                                    .configurationParameters(parameters)
                                    .build(),
                            summary);
        } finally {
            System.setErr(err);
        }
        assertThat(SEEN).allSatisfy(cluster -> assertThatThrownBy(cluster::heal).hasMessage("the cluster is closed"));
        return summary.getSummary();
    }

    private static void use(AkkadCluster cluster) {
        cluster.heal();
        SEEN.add(cluster);
    }

    @Test
    void aStaticFieldServesTheClassAndMayBeAskedEarly() {
        assertThat(run(InAStaticField.class).getFailures()).isEmpty();
        assertThat(SEEN).hasSize(2).containsOnly(SEEN.get(0));
        assertThat(printed.toString(UTF_8)).isEmpty();
    }

    static final class InAStaticField {
        @RegisterExtension
        static final AkkadExtension ETCD =
                AkkadExtension.of(AkkadCluster.builder().withNodes(3));

        private static final String ASKED_EARLY = ETCD.connectString();

        @Test
        void one(AkkadCluster etcd) {
            use(etcd);
            assertThat(etcd.connectString()).isEqualTo(ASKED_EARLY);
        }

        @Test
        void restarted() {
            try (Jetcd client = Jetcd.of(ETCD.cluster())) {
                client.put("k", "v");
                ETCD.restart(1, TimeUnit.MILLISECONDS);
                assertThat(client.all()).containsExactly("k=v");
            }
            use(ETCD.cluster());
        }
    }

    @Test
    void anInstanceFieldServesOneTestAndAFailurePrintsTheLog() {
        assertThat(run(InAnInstanceField.class).getFailures()).hasSize(1);
        assertThat(SEEN).hasSize(2).doesNotHaveDuplicates();
        assertThat(printed.toString(UTF_8))
                .startsWith("akkad's log before fails() failed:")
                .contains("m1 info raft recovered");
    }

    static final class InAnInstanceField {
        @RegisterExtension
        final AkkadExtension etcd = AkkadExtension.create();

        @Test
        void passes() {
            use(etcd.cluster());
        }

        @Test
        void fails() {
            use(etcd.cluster());
            throw new AssertionError("on purpose");
        }
    }

    @Test
    void theAnnotationServesNestedClassesUnlessTheyHaveTheirOwn() {
        assertThat(run(Annotated.class).getFailures()).isEmpty();
        assertThat(SEEN).extracting(cluster -> cluster.members().size()).containsExactlyInAnyOrder(1, 1, 1, 3, 3);
        assertThat(Set.copyOf(SEEN)).hasSize(2);
    }

    @AkkadTest
    static final class Annotated {
        @BeforeAll
        static void before(AkkadCluster etcd) {
            use(etcd);
        }

        @Test
        void outer(AkkadCluster etcd) {
            use(etcd);
        }

        @Nested
        final class Sharing {
            @Test
            void inner(AkkadCluster etcd) {
                use(etcd);
            }
        }

        @Nested
        @AkkadTest(members = 3)
        @TestInstance(TestInstance.Lifecycle.PER_CLASS)
        final class Apart {
            Apart(AkkadCluster etcd) {
                use(etcd);
            }

            @Test
            void inner(AkkadCluster etcd) {
                use(etcd);
            }
        }
    }

    @Test
    void theAnnotationTakesFlagsAndResetsBeforeEachTest() {
        assertThat(run(Resetting.class).getFailures()).isEmpty();
        assertThat(SEEN).hasSize(2).containsOnly(SEEN.get(0));
    }

    @Test
    void aResetOfConcurrentTestsIsRefused() {
        Map<String, String> parallel = Map.of(
                "junit.jupiter.execution.parallel.enabled",
                "true",
                "junit.jupiter.execution.parallel.mode.default",
                "concurrent");

        assertThat(run(Resetting.class, parallel).getFailures())
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure.getException()).hasMessageContaining("SAME_THREAD"));
    }

    @AkkadTest(flags = "--max-request-bytes=1000", reset = true)
    static final class Resetting {
        @BeforeEach
        void seed(AkkadCluster etcd) {
            try (Jetcd client = Jetcd.of(etcd)) {
                client.put("seeded", "v");
            }
        }

        @RepeatedTest(2)
        void leavesDataAndAFault(AkkadCluster etcd) {
            try (Jetcd client = Jetcd.of(etcd)) {
                assertThat(client.all()).containsExactly("seeded=v");
                client.put("left", "v");
                assertThatThrownBy(() -> client.put("k", "v".repeat(2000))).hasMessageContaining("too large");
            }
            use(etcd);
            etcd.leader().kill();
        }
    }

    @Test
    void jetcdsExtensionServesAClassOrOneTestAndMayBeExtended() {
        assertThat(run(InJetcdsStyle.class).getFailures()).isEmpty();
        assertThat(SEEN).hasSize(4);
        assertThat(Set.copyOf(SEEN)).hasSize(3);
    }

    static final class InJetcdsStyle {
        @RegisterExtension
        static final EtcdClusterExtension SHARED =
                EtcdClusterExtension.builder().build();

        @RegisterExtension
        final EtcdClusterExtension own = new EtcdClusterExtension(Etcd.builder().build()) {};

        @RepeatedTest(2)
        void both() {
            use(SHARED.cluster().akkad());
            use(own.cluster().akkad());
        }
    }
}
