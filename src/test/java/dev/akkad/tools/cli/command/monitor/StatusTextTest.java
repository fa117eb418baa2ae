package dev.akkad.tools.cli.command.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StatusTextTest {
    @Test
    void longNamesAndCommandsFit80ColumnsAndLoseNothing() {
        String name = "ip-10-100-200-250.eu-central-1.compute.internal";
        VerdictResponse.Builder verdict = VerdictResponse.newBuilder().setJudge(name);
        verdict.addFindingsBuilder()
                .setHeadline((name + " ").repeat(3))
                .addMembers(name)
                .addAdviceBuilder()
                .addCommandsBuilder()
                .addAllArguments(List.of("akkadctl", name, name));
        verdict.addMembersBuilder()
                .setName(name)
                .setId("f".repeat(16))
                .setRole("pre-candidate")
                .setVersion("10.10.10-SNAPSHOT")
                .setUptimeSeconds(90_000_000)
                .setSizeBytes(8L << 30)
                .setEntriesBehind(100_000_000);

        String text = new StatusText(VerdictResponse.Command::getArgumentsList).of(verdict.build());

        assertThat(text.lines()).allMatch(line -> line.length() <= 80);
        assertThat(text).contains("! " + name + "\n", "1041d", "akkadctl " + name + " \\\n        " + name);
    }
}
