package dev.akkad.it.helm;

import static dev.akkad.it.helm.Operator.control;
import static dev.akkad.it.helm.Operator.in;
import static dev.akkad.it.helm.Operator.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.tools.backup.encryption.Identities;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A release with every switch on, in each case where it must wait for its operator. */
@Group.HelmRecovery
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmRecoveryIT {
    @RegisterExtension
    static final Nodes NODES = new Nodes(3, Nodes.Store.ETCD);

    /** Those that touch files, and all of akkadutl's. */
    private static final String COMMANDS = """
            akkadctl put app/a 1; akkadctl snapshot save s.db; akkadctl del app/a
            akkadctl undo app/ --to-rev "$(akkadutl snapshot status s.db | cut -d, -f2 | tr -d ' ')" --from s.db --yes
            test "$(akkadctl get app/a --print-value-only)" = 1
            akkadctl export e.json app/; akkadctl import e.json
            akkadctl snapshot status s.db; akkadctl snapshot restore s.db --data-dir by-ctl
            akkadctl backup run b --once --stale-after 0 --encrypt-to "$(akkadutl backup keygen k)"
            akkadutl backup list b; akkadutl backup verify b --identity k; akkadutl backup prune b
            akkadutl backup unpin b "$(akkadutl backup pin b --identity k | cut -d' ' -f3)"
            akkadutl backup restore b r.db --identity k; akkadutl snapshot restore r.db --data-dir d
            akkadutl snapshot hashkv r.db; akkadutl hashkv d; akkadutl defrag --data-dir d; akkadutl log dump d
            akkadutl migrate --data-dir d --target-version 3.7; akkadutl snapshot save d again.db
            akkadutl version; akkadutl completion bash; akkadctl lock l true; akkadctl audit app/a""";

    private Bucket bucket;
    private Operator operator;

    @BeforeEach
    void enterANamespace() throws IOException {
        operator = NODES.operator();
    }

    @Test
    void aSecureReleaseWaitsForItsOperatorAndIsRecovered() throws IOException {
        bucket = Bucket.start(operator);
        installWithEverySwitch();
        withdrawARecoveryThatFails();
        recoverFromTheSurvivor();
        recoverFromTheBackup();
        shrinkToOne();
        installAgainWithoutVolumes();
    }

    private void installWithEverySwitch() throws IOException {
        String recipient = Identities.generate(operator.home().resolve("identity"));
        operator.install(Bucket.BACKUP + "prod,backup.identitySecret=backup-key,backup.encryptTo={" + recipient
                + "},tls.client.enabled=true,auth.enabled=true,page.enabled=true,audit.enabled=true,"
                + "readReplicas.count=1,limits[0].client=app,limits[0].watches=1,resources.requests.cpu=100m");
        operator.awaitVoters(3);

        String curl = "curl -fsS --cacert $ETCDCTL_CACERT ";
        String root = curl + "--cert $ETCDCTL_CERT --key $ETCDCTL_KEY ";
        operator.refused(in("akkad-0", curl + "https://localhost:2379/version"));
        operator.exec("akkad-0", root + "--resolve akkad-client:2379:127.0.0.1 https://akkad-client:2379/version");
        assertThat(operator.exec("akkad-0", root + "https://localhost:2382/")).contains("<html");
        assertThat(operator.exec("akkad-0", "akkadctl auth status")).contains("Status: true");
        operator.awaitReadyPods("akkad-replica", 1);
        assertThat(operator.exec("akkad-0", "akkadctl member list").lines())
                .anyMatch(line -> line.contains("akkad-replica-0") && line.endsWith(", true"));
        bucket.awaitRevision(operator.put("first 1"));
        assertThat(operator.value("akkad-replica-0", "first")).isEqualTo("1");
        step("the commands, with a read-only root");
        operator.exec("akkad-1", COMMANDS);
        assertThat(operator.refused(control("recover backup --yes"))).contains("has a majority");
    }

    private void withdrawARecoveryThatFails() throws IOException {
        List<String> members = operator.members(3);
        operator.put("second 2");
        assertThat(operator.refused(control("recover backup --replace --yes")))
                .contains("is to restore the backup, but", "identity");

        HelmPage.WITHDRAW_A_RECOVERY.run(operator);

        operator.awaitVoters(3);
        assertThat(operator.members(3)).isEqualTo(members);
        assertThat(operator.value("akkad-2", "second")).isEqualTo("2");
    }

    private void loseTheMajority(String... pods) {
        operator.loseVolumes(pods);
        operator.awaitStatus(
                "no majority answers; without data: " + String.join(", ", pods) + ";.*kubernetes recover.*");
        operator.await(
                "no member is ready",
                () -> operator.get("statefulsets", ".items[*].status.readyReplicas")
                        .isBlank());
    }

    private void recoverFromTheSurvivor() throws IOException {
        loseTheMajority("akkad-0", "akkad-1");
        assertThat(operator.refused(control("recover akkad-0 --yes"))).contains("akkad-0 has no data");

        HelmPage.CHOOSE_THE_DATA.run(operator);

        operator.awaitVoters(3);
        assertThat(operator.value("akkad-0", "second")).isEqualTo("2");
        assertThatItKeptItsData("akkad-replica-0");
    }

    private void recoverFromTheBackup() {
        bucket.awaitRevision(operator.put("third 3"));
        loseTheMajority("akkad-1", "akkad-2");

        assertThat(operator.refused(control("recover backup --yes")))
                .contains("akkad-1 is to restore the backup, but", "identity");
        operator.sh("kubectl create secret generic backup-key --from-file identity");

        operator.awaitVoters(3);
        assertThat(operator.value("akkad-1", "third")).isEqualTo("3");
        assertThatItKeptItsData("akkad-0");
    }

    private void assertThatItKeptItsData(String pod) {
        operator.exec(pod, "test -d /var/lib/akkad/data.before-" + operator.state("epoch") + "/member");
    }

    /** The two that leave are needed for the majority that removes them. */
    private void shrinkToOne() {
        operator.upgrade("replicaCount=1,readReplicas.count=0");

        operator.awaitVoters(1);
        assertThat(operator.members(3)).endsWith("", "");
        operator.put("alone 1");
    }

    private void installAgainWithoutVolumes() {
        operator.sh("helm uninstall akkad");
        operator.loseVolumes("akkad-0");
        operator.install("replicaCount=1");
        operator.awaitStatus("akkad-0 is to restore the backup, but no backup is configured;.*");

        assertThat(operator.sh(control("recover empty"))).contains("add --yes");
        assertThat(operator.state("order.source")).isEqualTo("backup");
        assertThat(operator.sh(control("recover empty --yes"))).contains("The cluster serves again");

        assertThat(operator.value("akkad-0", "'' --prefix")).isEmpty();
    }
}
