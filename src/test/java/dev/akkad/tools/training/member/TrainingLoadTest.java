package dev.akkad.tools.training.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Ports;
import dev.akkad.server.ActorMember;
import dev.akkad.server.LocalOptions;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.EtcdUrl;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A training run does not read its answers, so a request that is refused would silently train nothing. */
class TrainingLoadTest {
    @Test
    void aMemberAcceptsEveryKindOfRequest(@TempDir Path directory) throws Exception {
        ServerSettings settings = LocalOptions.parse(List.of("--members=1", "--base-port=" + Ports.freePairs(1)))
                .settings(directory)
                .get(0);
        EtcdUrl url = settings.client().listenUrls().get(0);
        ActorMember member = ActorMember.start(settings);
        try {
            member.ready().toCompletableFuture().get();

            TrainingLoad.everyKind(null, url);
            TrainingLoad.frequentKinds(null, url);

            try (InputStream page = URI.create(url.text() + "/metrics").toURL().openStream()) {
                List<String> metrics =
                        new String(page.readAllBytes(), UTF_8).lines().toList();
                assertThat(metrics)
                        .filteredOn(line -> line.startsWith("grpc_server_handled_total") && !line.endsWith(" 0"))
                        .filteredOn(line -> !line.contains("\"Watch\""))
                        .isNotEmpty()
                        .allMatch(line -> line.contains("grpc_code=\"OK\""));
                // Eleven writes, and five in each round: the conditions of all transactions held.
                assertThat(metrics).contains("etcd_debugging_mvcc_current_revision " + (12 + 5 * TrainingLoad.ROUNDS));
            }
        } finally {
            member.stop();
            member.termination().toCompletableFuture().get();
        }
    }
}
