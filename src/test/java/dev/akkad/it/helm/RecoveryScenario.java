package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.backup.age.Identities;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A release with every switch on, in each case where it must wait for its operator. */
final class RecoveryScenario extends Scenario {
    private static final String RECOVER = "akkadctl kubernetes recover ";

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

    private String privateKey = "";

    private RecoveryScenario(String... arguments) throws IOException, InterruptedException {
        super(arguments);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        RecoveryScenario scenario = new RecoveryScenario(arguments);
        scenario.installWithEverySwitch();
        scenario.recoverFromTheSurvivor();
        scenario.recoverFromTheBackup();
        scenario.runTheManualsDrill();
        scenario.shrinkToOne();
        scenario.installAgainWithoutVolumes();
        pass();
    }

    private void installWithEverySwitch() throws IOException {
        step("install");
        startStorage();
        Path key = directory.resolve("backup.key");
        String recipient = Identities.generate(key);
        privateKey = Files.readString(key);
        install(BACKUP + ",backup.encryptTo={" + recipient + "},tls.client.enabled=true,auth.enabled=true,"
                + "page.enabled=true,audit.enabled=true,readReplicas.count=1,limits[0].client=app,limits[0].watches=1");
        awaitVoters(3);

        String ask = "curl -fsS --cacert $ETCDCTL_CACERT https://localhost:2379/version";
        assertThat(exec("akkad-0", ask).exit()).as("without a certificate").isNotZero();
        exec("akkad-0", ask + " --cert $ETCDCTL_CERT --key $ETCDCTL_KEY").ok();
        assertThat(exec("akkad-0", "akkadctl auth status").ok()).contains("Status: true");
        assertThat(exec("akkad-0", "akkadctl member list").lines())
                .anyMatch(line -> line.contains("akkad-replica-0") && line.endsWith(", true"));
        String root = "--cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY";
        assertThat(exec("akkad-0", "curl -fsS " + root + " https://localhost:2382/")
                        .ok())
                .contains("<html");
        exec(podOf("akkad-backup"), "akkadctl --endpoints https://akkad-client:2379 put first 1")
                .ok();
        assertThat(exec("akkad-replica-0", "akkadctl get first --print-value-only")
                        .ok())
                .isEqualTo("1");

        step("the commands, with a read-only root");
        exec("akkad-1", COMMANDS).ok();
        assertThat(recover("backup --yes").stderr()).contains("has a majority");
    }

    private Shell.Result recover(String arguments) {
        return exec(podOf("akkad-controller"), RECOVER + arguments);
    }

    private void awaitLostMajority(String empty) {
        awaitStatus("no majority answers; without data: " + empty + ";.*" + RECOVER + ".*");
        Eventually.holds(
                "no member is ready",
                Kube.LIMIT,
                () -> Stream.of("akkad", "akkad-replica")
                        .allMatch(set -> kube.get(Kube.APPS + "statefulsets/" + set)
                                        .at("/status/readyReplicas")
                                        .asInt()
                                == 0));
    }

    private void recoverFromTheSurvivor() {
        step("lose the majority, and recover from the survivor");
        exec("akkad-2", "akkadctl put second 2; akkadctl get second").ok();
        loseVolumes("akkad-0", "akkad-1");
        awaitLostMajority("akkad-0, akkad-1");

        assertThat(recover("akkad-0 --yes").stderr()).contains("akkad-0 has no data");
        assertThat(recover("akkad-2 --yes").ok()).contains("The cluster serves again");

        awaitVoters(3);
        assertThat(exec("akkad-0", "akkadctl get second --print-value-only").ok())
                .isEqualTo("2");
        exec("akkad-replica-0", "test -d /var/lib/akkad/data.before-" + state().get("epoch") + "/member")
                .ok();
    }

    private void recoverFromTheBackup() {
        step("lose the majority, and recover from the backup once its key is there");
        putIntoTheBackup("third 3");
        loseVolumes("akkad-1", "akkad-2");
        awaitLostMajority("akkad-1, akkad-2");

        assertThat(recover("backup --yes").stderr()).contains("akkad-1 is to restore the backup, but", "identity");
        kube.createSecret("backup-key", Map.of("identity", privateKey));

        awaitVoters(3);
        assertThat(exec("akkad-1", "akkadctl get third --print-value-only").ok())
                .isEqualTo("3");
        exec("akkad-0", "test -d /var/lib/akkad/data.before-" + state().get("epoch") + "/member")
                .ok();
    }

    private void putIntoTheBackup(String keyAndValue) {
        String put = exec("akkad-0", "akkadctl put -w json " + keyAndValue).ok();
        awaitBackupOf(Long.parseLong(put.replaceAll(".*\"revision\":(\\d+).*", "$1")));
    }

    /** The pods stop in their own time, so a new one may meet the last of the old. */
    private void runTheManualsDrill() {
        step("delete all claims and pods");
        putIntoTheBackup("drill survived");
        String epoch = state().get("epoch");

        for (String pod : List.of("akkad-0", "akkad-1", "akkad-2", "akkad-replica-0")) {
            kube.delete(Kube.CORE + "persistentvolumeclaims/data-" + pod);
            kube.delete(Kube.CORE + "pods/" + pod);
        }

        Eventually.holds("it is restored", Kube.LIMIT, () -> !epoch.equals(state().get("epoch")));
        awaitVoters(3);
        assertThat(exec("akkad-2", "akkadctl get drill --print-value-only").ok())
                .isEqualTo("survived");
    }

    /** The two that leave are needed for the majority that removes them. */
    private void shrinkToOne() {
        step("scale to one, without replicas");
        upgrade("replicaCount=1,readReplicas.count=0");

        awaitStatus("1 of 1 voters are ready, so one more failure loses the majority");
        assertThat(members()).containsOnlyKeys("akkad-0");
        exec("akkad-0", "akkadctl put alone 1").ok();
    }

    private void installAgainWithoutVolumes() {
        step("install again, without volumes and without a backup");
        kube.helm("uninstall", "akkad").ok();
        loseVolumes("akkad-0");
        install("replicaCount=1");
        awaitStatus("akkad-0 is to restore the backup, but no backup is configured;.*");

        assertThat(recover("empty").ok()).contains("add --yes");
        assertThat(state()).containsEntry("order.source", "backup");
        assertThat(recover("empty --yes").ok()).contains("The cluster serves again");

        assertThat(exec("akkad-0", "akkadctl get '' --prefix").ok()).isEmpty();
    }
}
