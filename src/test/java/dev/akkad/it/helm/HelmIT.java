package dev.akkad.it.helm;

import static dev.akkad.it.helm.Operator.in;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The manual's installation, under writes: backed up, scaled, and losing volumes. */
@Group.Helm
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmIT {
    @RegisterExtension
    static final Nodes NODES = new Nodes(5, Nodes.Store.ETCD);

    private Writer writer;
    private Bucket bucket;
    private Operator operator;

    @BeforeEach
    void enterANamespace() throws IOException {
        operator = NODES.operator();
    }

    @Test
    void aReleaseIsUpgradedAndScaledAndComesBackFromItsBackup() throws IOException {
        writer = new Writer(operator);
        bucket = Bucket.start(operator);
        install();
        upgradeToABackup();
        renewTheCertificate();
        giveAPodForeignData();
        loseAllVolumes();
        growAndShrink();
    }

    private void install() throws IOException {
        HelmPage.INSTALL.run(operator);

        assertThat(operator.exec("akkad-2", "akkadctl member list").lines())
                .as("when helm has waited, three vote")
                .hasSize(3)
                .allMatch(line -> line.contains("https://") && line.endsWith(", false"));
        assertThat(operator.get("statefulset akkad", ".spec.updateStrategy.type"))
                .isEqualTo("OnDelete");
        String ask = "curl -fsS --cacert /etc/akkad/peer/ca.crt https://akkad-1.akkad.$POD_NAMESPACE.svc:2380/members";
        operator.refused(in("akkad-0", ask));
        assertThat(operator.exec("akkad-0", ask + " --cert /etc/akkad/peer/tls.crt --key /etc/akkad/peer/tls.key"))
                .contains("akkad-2");
        assertThat(operator.refused(in("akkad-0", "id -u >&2; touch /var/cache/akkad/file")))
                .contains("10001", "Read-only file system");
        writer.check(3);
    }

    private void upgradeToABackup() throws IOException {
        List<String> members = operator.members(3);
        List<String> pods = operator.uids(3);
        String secret = operator.get("secret akkad-peer", ".data");

        HelmPage.BACK_IT_UP.run(operator);

        assertThat(operator.uids(3)).as("when helm has waited").doesNotContainAnyElementsOf(pods);
        assertThat(operator.get("statefulset akkad", ".status.readyReplicas")).isEqualTo("3");
        assertThat(operator.members(3)).isEqualTo(members);
        assertThat(operator.get("secret akkad-peer", ".data")).isEqualTo(secret);
        assertThat(operator.sh("kubectl get events"))
                .contains("2 of 3 voters are ready")
                .doesNotContain("FailedPreStopHook");
        writer.check(3);
    }

    /** The next step shows that a member with the new certificate joins. */
    private void renewTheCertificate() {
        String authority = peerFile("ca");
        String certificate = peerFile("tls");
        List<String> pods = operator.uids(3);

        operator.upgrade("tls.renewal=2");

        assertThat(peerFile("ca")).isEqualTo(authority);
        String renewed = peerFile("tls");
        assertThat(renewed).isNotEqualTo(certificate);
        String show = "cd /etc/akkad/peer; curl -sk --cert tls.crt --key tls.key -w %{certs} https://localhost:2380";
        for (String pod : List.of("akkad-0", "akkad-1", "akkad-2")) {
            operator.await(pod + " shows it", () -> operator.exec(pod, show).contains(renewed));
        }
        assertThat(operator.uids(3)).isEqualTo(pods);
    }

    private String peerFile(String name) {
        return operator.sh("base64 -d <<<" + operator.get("secret akkad-peer", ".data." + name + "\\.crt"));
    }

    private void giveAPodForeignData() throws IOException {
        String member = operator.state("member.akkad-1");
        String epoch = operator.state("epoch");
        operator.exec(
                "akkad-1",
                "akkadctl snapshot save s.db; akkadutl snapshot restore s.db --data-dir /var/lib/akkad/other");
        operator.exec("akkad-1", "cd /var/lib/akkad; mv data lost; mv other data");
        operator.sh("kubectl delete pod akkad-1 --now");
        operator.awaitStatus("2 of 3 voters are ready, .*; akkad-1 has .*");

        HelmPage.WHEN_A_VOLUME_RETURNS.run(operator);

        operator.awaitVoters(3);
        assertThat(operator.state("member.akkad-1")).isNotEqualTo(member);
        assertThat(operator.state("epoch")).isEqualTo(epoch);
        operator.exec("akkad-1", "test -d /var/lib/akkad/data.before-" + epoch + "/member");
        writer.check(3);
    }

    private void loseAllVolumes() throws IOException {
        bucket.awaitRevision(writer.revision());
        long before = writer.revision();

        HelmPage.TEST_THE_RECOVERY.run(operator);

        writer.forgive(before, 1_000_000_000);
        writer.check(3);
        assertThat(writer.revision()).isGreaterThan(1_000_000_000);
        bucket.awaitRevision(writer.revision());
    }

    private void growAndShrink() throws IOException {
        List<String> three = operator.members(5);
        List<String> pods = operator.uids(3);
        HelmPage.CHANGE_THE_SIZE.run(operator);
        operator.awaitVoters(5);
        writer.check(5);
        String fourth = operator.state("member.akkad-3");

        operator.upgrade("replicaCount=3");
        operator.awaitVoters(3);
        assertThat(operator.members(5)).isEqualTo(three);

        operator.upgrade("replicaCount=4");
        operator.awaitVoters(4);
        assertThat(operator.state("member.akkad-3")).isNotEqualTo(fourth);
        operator.exec("akkad-3", "test -d /var/lib/akkad/data.removed/member");
        assertThat(operator.uids(3)).as("scaling restarts no pod").isEqualTo(pods);
        writer.check(4);
    }
}
