package dev.akkad.member.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Ports;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.it.cluster.Deaths;
import dev.akkad.server.ActorMember;
import dev.akkad.server.config.ExitCode;
import dev.akkad.server.config.ServerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A member whose root fails. */
@ExtendWith(Quiet.class)
@Slow
final class MemberSystemTest {
    @Test
    void aGuardianFailureStopsTheMemberAndIsReported(@TempDir Path directory) throws Exception {
        List<String> urls =
                Ports.free(2).stream().map(port -> "http://127.0.0.1:" + port).toList();
        List<String> flags = List.of(
                "--name=m1",
                "--data-dir=" + directory,
                "--listen-client-urls=" + urls.get(0),
                "--advertise-client-urls=" + urls.get(0),
                "--listen-peer-urls=" + urls.get(1),
                "--initial-advertise-peer-urls=" + urls.get(1),
                "--initial-cluster=m1=" + urls.get(1));
        Deaths deaths = new Deaths();
        ActorMember member = ActorMember.start(ServerSettings.of(flags, Map.of()), PortDecorator.of(deaths.of(0)));
        try {
            member.ready().toCompletableFuture().get(60, TimeUnit.SECONDS);

            var unused = deaths.at("guardian", Object.class);
            deaths.poke("guardian");

            assertThat(member.termination().toCompletableFuture().get(60, TimeUnit.SECONDS))
                    .isEqualTo(ExitCode.INTERNAL);
        } finally {
            member.stop();
        }
    }
}
