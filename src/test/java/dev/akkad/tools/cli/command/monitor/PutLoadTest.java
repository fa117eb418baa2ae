package dev.akkad.tools.cli.command.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Login;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.ScriptedServer;
import dev.akkad.tools.client.Secret;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.training.akkadctl.TrainingServer;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class PutLoadTest {
    private static final int PUTS = 30;

    private static PutLoad.Result run(Address server, Login login, int clients, int perSecond)
            throws Failure, InterruptedException {
        Duration limit = Duration.ofSeconds(20);
        Progress hidden = new Progress(new Io(InputStream.nullInputStream(), System.out, System.err, false), "");
        try (Loops loops = Loops.light("test");
                Client client =
                        new Client(new ClientSettings(List.of(server), null, login, limit, limit, limit), loops)) {
            return new PutLoad("p/", 16, 16).run(client, clients, PUTS, perSecond, hidden);
        }
    }

    @Test
    void everyPutIsSentOnceAndNoneBeforeItIsDue() throws Failure, InterruptedException {
        try (TrainingServer server = new TrainingServer(null)) {
            PutLoad.Result result = run(Address.parse("127.0.0.1:" + server.port()), Login.NONE, 4, 100);

            assertThat(result.errors()).isEmpty();
            assertThat(result.latencies().count()).isEqualTo(PUTS);
            assertThat(result.seconds()).isGreaterThanOrEqualTo((PUTS - 1) / 100.0);
        }
    }

    @Test
    void failuresOfOneStatusAreCountedByMessage() throws IOException, Failure, InterruptedException {
        try (ScriptedServer server = new ScriptedServer(
                Duration.ZERO, put -> ScriptedServer.error(14, put <= 10 ? "etcdserver: no leader" : "gone"))) {
            PutLoad.Result result = run(server.address(), Login.NONE, 1, 0);

            assertThat(result.errors())
                    .isEqualTo(Map.of("etcdserver: no leader", 10L, "rpc error: code = Unavailable desc = gone", 20L));
            assertThat(result.latencies().count()).isZero();
        }
    }

    @Test
    void aClientThatCannotLogInEndsTheLoad() throws IOException {
        String denied = "etcdserver: authentication failed, invalid user ID or password";
        try (ScriptedServer server = new ScriptedServer(Duration.ZERO, call -> ScriptedServer.error(3, denied))) {
            assertThatThrownBy(() -> run(server.address(), Login.of("user", Secret.NONE), 4, 0))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining(denied);
        }
    }
}
