package dev.akkad.it.helm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Eventually;
import dev.akkad.Judges;
import dev.akkad.it.cluster.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A release with the default values, under writes: upgraded, scaled, and losing volumes. */
final class LifeScenario extends Scenario {
    private final Writer writer = new Writer(kube);

    private LifeScenario(String... arguments) throws IOException, InterruptedException {
        super(arguments);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        LifeScenario scenario = new LifeScenario(arguments);
        scenario.installWithOnlyTheImage();
        scenario.upgradeToABackup();
        scenario.growAndShrink();
        scenario.renewTheCertificate();
        scenario.loseOneVolume();
        scenario.loseAllVolumes();
        scenario.assertThatNoHookHasFailed();
        pass();
    }

    private void installWithOnlyTheImage() {
        step("install");
        Kubelet.inBackground("writer", writer::run);
        String notes = kube.helm(
                        "install",
                        "akkad",
                        Kube.CHART,
                        "--wait",
                        "--timeout=8m",
                        "--set",
                        "image.repository=" + Image.REPOSITORY)
                .ok();

        assertThat(notes).contains("http://akkad-client.store.svc:2379");
        assertThat(exec("akkad-2", "akkadctl member list").lines())
                .as("when helm has waited, three vote")
                .hasSize(3)
                .allMatch(line -> line.contains("https://") && line.endsWith(", false"));
        String ask = "curl -fsS --cacert /etc/akkad/peer/ca.crt https://akkad-1.akkad.store.svc:2380/members";
        assertThat(exec("akkad-0", ask).exit()).as("without a certificate").isNotZero();
        assertThat(exec("akkad-0", ask + " --cert /etc/akkad/peer/tls.crt --key /etc/akkad/peer/tls.key")
                        .ok())
                .contains("akkad-2");
        assertThat(exec("akkad-0", "id -u; touch /var/cache/akkad/file").toString())
                .contains("10001", "Read-only file system");
        awaitVoters(3);
        writer.check();
    }

    private void upgradeToABackup() throws IOException {
        step("rolling upgrade");
        startStorage();
        List<String> key = exec("akkad-0", "akkadutl backup keygen backup.key; cat backup.key")
                .lines();
        kube.createSecret("backup-key", Map.of("identity", String.join("\n", key.subList(1, key.size()))));
        Map<String, String> members = members();
        Map<String, String> certificate = peerSecret();
        List<String> pods = uids(3);

        upgrade(BACKUP + ",backup.encryptTo={" + key.get(0) + "}");

        awaitVoters(3);
        assertThat(uids(3)).doesNotContainAnyElementsOf(pods);
        assertThat(members()).as("a member that restarts stays").isEqualTo(members);
        assertThat(peerSecret()).isEqualTo(certificate);
        assertThat(kube.list(Kube.CORE + "events?fieldSelector=reason=NoFaultTolerance"))
                .anyMatch(event -> event.path("message").asText().startsWith("2 of 3 voters are ready"));
        writer.check();
    }

    private void growAndShrink() {
        Map<String, String> three = members();
        List<String> pods = uids(3);
        resize(5);
        String fifth = members().get("akkad-4");

        resize(3);
        assertThat(members()).isEqualTo(three);
        Eventually.holds("two pods are gone", Kube.LIMIT, () -> (uid("akkad-3") + uid("akkad-4")).isEmpty());

        resize(5);
        assertThat(members().get("akkad-4")).isNotEqualTo(fifth);
        exec("akkad-4", "test -d /var/lib/akkad/data.removed/member").ok();
        assertThat(uids(3)).as("scaling restarts no pod").isEqualTo(pods);
    }

    private void resize(int voters) {
        step("scale to " + voters);
        upgrade("replicaCount=" + voters);
        awaitVoters(voters);
        writer.check();
    }

    /** The next step shows that a member with the new certificate joins. */
    private void renewTheCertificate() {
        step("renew the certificate");
        Map<String, String> before = peerSecret();
        List<String> pods = uids(5);

        upgrade("tls.renewal=2");

        Map<String, String> after = peerSecret();
        assertThat(after.get("ca.crt")).isEqualTo(before.get("ca.crt"));
        assertThat(after.get("tls.crt")).isNotEqualTo(before.get("tls.crt"));
        for (int i = 0; i < 5; i++) {
            String address =
                    kube.get(Kube.CORE + "pods/akkad-" + i).at("/status/podIP").asText();
            List<String> show = List.of(Judges.openssl().toString(), "s_client", "-connect", address + ":2380");
            Eventually.holds(
                    address + " shows the new certificate",
                    Kube.LIMIT,
                    () -> Shell.run(Kube.LIMIT, Map.of(), show)
                            .stdout()
                            .contains(after.get("tls.crt").strip()));
        }
        assertThat(uids(5)).isEqualTo(pods);
        writer.check();
    }

    private void loseOneVolume() {
        step("lose one volume");
        String lost = members().get("akkad-0");
        String epoch = state().get("epoch");

        loseVolumes("akkad-0");

        Eventually.holds(
                "its member is replaced",
                Kube.LIMIT,
                () -> !lost.equals(members().getOrDefault("akkad-0", lost)));
        awaitVoters(5);
        assertThat(state()).containsEntry("epoch", epoch);
        writer.check();
    }

    private void loseAllVolumes() {
        step("lose all volumes");
        String epoch = state().get("epoch");
        Instant loss = Instant.now();

        loseVolumes("akkad-0", "akkad-1", "akkad-2", "akkad-3", "akkad-4");

        Eventually.holds("it is restored", Kube.LIMIT, () -> !epoch.equals(state().get("epoch")));
        writer.forgive(loss.minusSeconds(10), Instant.now());
        awaitVoters(5);
        writer.check();
        assertThat(writer.revision()).isGreaterThan(1_000_000_000);
        awaitBackupOf(writer.revision());
    }

    private void assertThatNoHookHasFailed() throws IOException {
        try (Stream<Path> logs = Files.list(directory.resolve("logs"))) {
            assertThat(logs)
                    .isNotEmpty()
                    .allSatisfy(log -> assertThat(log).content().doesNotContain("\nError: "));
        }
    }

    private Map<String, String> peerSecret() {
        return Kube.data(kube.get(Kube.CORE + "secrets/akkad-peer"));
    }

    private List<String> uids(int pods) {
        return IntStream.range(0, pods).mapToObj(i -> uid("akkad-" + i)).toList();
    }
}
