package dev.akkad.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.tools.backup.Hints;
import dev.akkad.tools.backup.Subject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code akkadctl audit} says of a key whose history is compacted, and whether its advice works. */
@Group.Monitoring
@SharesTheMachine
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class AuditProofIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private Subject subject;

    @BeforeEach
    void start() {
        subject = new Subject(TestCluster.of(1, "--audit-log=" + directory.resolve("audit.jsonl"), "--bcrypt-cost=4"));
    }

    @AfterEach
    void stop() {
        subject.close();
    }

    /** The line of a revocation lists sixteen keys. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeletionIsCertainOnlyIfNoLineInBetweenOmitsKeys(boolean isRevoked) {
        long lease = subject.grant(3600);
        IntStream.range(10, 30).forEach(i -> subject.put("/svc/k" + i, "", lease));
        if (isRevoked) {
            subject.revoke(lease);
        }
        subject.put("/svc/own", "");
        subject.deletePrefix("/svc/");
        subject.compact(subject.put("other", ""));

        String said = subject.akkadctl("audit", "/svc/k29").ok();

        assertThat(said.contains("may have been gone already")).as(said).isEqualTo(isRevoked);
        assertThat(said.contains("to restore it")).as(said).isEqualTo(!isRevoked);
    }

    @Test
    void theAdviceRestoresThatKeyAloneOnThatClusterAsThatUser() {
        List.of("/app/web", "/app/web-canary").forEach(key -> subject.put(key, "v"));
        subject.deletePrefix("/app/");
        for (String command : List.of("user add root:pw", "user grant-role root root", "auth enable")) {
            subject.akkadctl((Object[]) command.split(" ", -1)).ok();
        }
        String advice =
                subject.akkadctl("--user=root:pw", "audit", "/app/web").ok().split("to restore it:", -1)[1];

        Hints.run(advice + " --yes", directory, "pw");

        assertThat(subject.akkadctl("--user=root:pw", "get", "/app/", "--prefix", "--keys-only")
                        .ok())
                .isEqualTo("/app/web");
    }

    @Test
    void theAdviceRestoresAKeyThatLooksLikeAFlag() {
        subject.put("-it's", "v");
        subject.deletePrefix("-");
        String advice = subject.akkadctl("audit", "--", "-it's").ok().split("to restore it:", -1)[1];

        Hints.run(advice.replaceFirst(" -- ", " --yes -- "), directory, "");

        assertThat(subject.keys()).containsOnlyKeys("-it's");
    }

    @Test
    void theAdviceOfCheckPerfDeletesItsPrefixOnThatCluster() {
        List.of("my perf/k", "my").forEach(key -> subject.put(key, "v"));

        Hints.run(subject.akkadctl("check", "perf", "--prefix=my perf/").stderr(), directory, "");

        assertThat(subject.keys()).containsOnlyKeys("my");
    }

    @Test
    void theAdviceForACompactedDeletionWorksWithABackup() {
        subject.put("k", "old");
        subject.backUpOnce();
        subject.akkadctl("del", "k").ok();
        subject.backUpOnce();
        subject.compact(subject.put("other", ""));
        String advice = subject.akkadctl("audit", "k").ok().split("to restore it:", -1)[1];

        Hints.run(advice.replace("BACKUP", subject.target().toString()) + " --yes", directory, "");

        assertThat(subject.keys()).containsOnlyKeys("k", "other");
    }
}
