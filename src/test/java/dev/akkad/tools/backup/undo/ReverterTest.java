package dev.akkad.tools.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Login;
import dev.akkad.tools.client.Loops;
import dev.akkad.tools.client.ScriptedServer;
import dev.akkad.tools.client.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReverterTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void aLoginThatTimesOutIsRepeated(@TempDir Path directory) throws Exception {
        List<ScriptedServer.Answer> answers = List.of(
                ScriptedServer.IGNORE,
                ScriptedServer.error(9, "etcdserver: authentication is not enabled"),
                ScriptedServer.error(5, "etcdserver: requested lease not found"));
        Plan.Step step = new Plan.Step(Plan.Action.DELETE, ByteString.copyFromUtf8("key"), State.Version.ABSENT, 2);
        Login login = Login.of("root", Secret.of("password"));

        try (ScriptedServer server = new ScriptedServer(Duration.ZERO, stream -> answers.get(stream - 1));
                Loops loops = Loops.light("test");
                Client client = new Client(
                        new ClientSettings(List.of(server.address()), null, login, LIMIT, LIMIT, LIMIT), loops);
                State before = new State(directory)) {
            assertThat(new Reverter(client, before).writeSome(List.of(step)))
                    .containsExactly(Plan.Action.SKIP_LEASE_ENDED);
        }
    }
}
