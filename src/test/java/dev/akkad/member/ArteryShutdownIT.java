package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Pki;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.Form;
import dev.akkad.it.cluster.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.io.TempDir;

/**
 * Artery reconnects over TLS while its actor system terminates, and the peers keep that connection open. Whether the
 * connection misses Artery's abort is a race inside Akka, so the test is repeated.
 */
@SharesTheMachine
@Group.Network
final class ArteryShutdownIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @RepeatedTest(value = 20, failureThreshold = 1)
    void aNodeEndsWhileItsPeersGoOn(@TempDir Path directory) {
        Pki authority = new Pki(directory, "peers");
        Pki.Pair pair = authority.issue("member");
        TestCluster cluster = TestCluster.create(
                        3,
                        "--peer-cert-file=" + pair.certificate(),
                        "--peer-key-file=" + pair.key(),
                        "--peer-client-cert-auth",
                        "--peer-trusted-ca-file=" + authority.certificate())
                .in(Form.THIS_JVM);
        cluster.members().forEach(ClusterMember::peersOverTls);
        cluster.startAll();
        // Asking for the nodes starts them at once.
        cluster.members().forEach(member -> member.server().cluster());
        cluster.awaitAllUp(LIMIT);

        cluster.member(2).kill();

        assertThat(cluster.member(2).isAlive()).isFalse();
    }
}
