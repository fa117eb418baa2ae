package dev.akkad.tools.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Slow;
import dev.akkad.server.config.ServerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
final class WitnessPlanTest {
    @TempDir
    private Path directory;

    private Prod init(String flags) throws Exception {
        Prod prod = new Prod(directory.resolve("prod"));
        prod.run("init n1=a n2=b " + flags);
        return prod;
    }

    @ParameterizedTest
    @CsvSource({
        "--witness s3://b/w, r, ''",
        "--witness s3://b/prod-witness --backup s3://b/prod, r, r",
        "--witness s3://b/w --backup /mnt/b, r, ''",
        "--witness /mnt/w --backup s3://b/prod, '', r"
    })
    void eachBucketGetsTheFlagsForS3OnBothHosts(String flags, String ofWitness, String ofBackup) throws Exception {
        Prod prod =
                init(flags + " --s3-region r --s3-credentials " + Files.writeString(directory.resolve("k"), "keys"));

        for (String member : List.of("n1/", "n2/")) {
            assertThat(ServerSettings.of(List.of("--config-file=" + prod.path(member + "akkad.yml")), Map.of())
                            .witnessFile())
                    .isEqualTo(prod.path(member + "witness.yml"));
            assertThat(prod.get(member + "witness.yml", "s3-region")).isEqualTo(ofWitness);
            assertThat(prod.get(member + "backup.yml", "s3-region")).isEqualTo(ofBackup);
            assertThat(prod.path(member + "s3-credentials")).hasContent("keys");
            assertThat(Files.exists(prod.path(member + "backup-client.key"))).isEqualTo(flags.contains("--backup"));
        }
        assertThat(prod.run("update")).isEqualTo("The members' folders were up to date.\n");
    }

    @Test
    void aSuccessorGetsTheWitnessAndTheBackup() throws Exception {
        Prod prod = init("--witness /mnt/w --backup /mnt/b");

        assertThat(prod.run("retire-member n1")).contains("only while exactly two members vote");
        assertThat(prod.run("add-member n3=c")).doesNotContain("warning");

        assertThat(prod.get("n3/witness.yml", "target")).isEqualTo("/mnt/w");
        assertThat(prod.get("n3/backup.yml", "cert")).isNotEmpty();
        assertThat(prod.run("renew")).doesNotContain("witness");
        assertThat(prod.run("add-member n4=d")).contains("only while exactly two members vote");
    }

    @Test
    void aDirectoryGainsAWitnessAndLosesItAgain() throws Exception {
        Prod prod = init("--backup /mnt/b");
        prod.append("settings.yml", "witness-file: witness.yml");
        prod.append("witness.yml", "target: /mnt/b/w");
        assertThat(prod.attempt("update").output()).contains("must not lie inside each other");
        assertThat(prod.path("n2/witness.yml")).doesNotExist();

        prod.replace("witness.yml", "/b/", "/");
        assertThat(prod.run("update")).contains("only one host of the pair runs the backup");
        assertThat(prod.get("n2/witness.yml", "target")).isEqualTo("/mnt/w");

        prod.replace("settings.yml", "witness-file: witness.yml", "");
        prod.run("update");
        assertThat(prod.get("n2/akkad.yml", "witness-file")).isEmpty();
        assertThat(prod.path("n2/witness.yml")).doesNotExist();
    }
}
