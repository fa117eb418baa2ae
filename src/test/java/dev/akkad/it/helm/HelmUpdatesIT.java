package dev.akkad.it.helm;

import static dev.akkad.it.helm.Operator.step;
import static dev.akkad.it.helm.Operator.upgradeTo;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Updates of three voters under writes. None may cost the majority. */
@Group.HelmUpdates
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmUpdatesIT {
    @RegisterExtension
    static final Nodes NODES = new Nodes(3, Nodes.Store.ETCD);

    /** More than fit into the time that a pod usually takes to stop. */
    private static final int WRITES = 30;

    private Writer writer;
    private Operator operator;

    @BeforeEach
    void enterANamespace() throws IOException {
        operator = NODES.operator();
    }

    @Test
    void aReleasedChartIsUpgradedThroughWrongImagesAndADeadNode() throws IOException {
        writer = new Writer(operator);
        String safeNode = operator.get("pod writer", ".spec.nodeName");
        upgradeFromTheRelease(safeNode);
        operator.upgrade("updateStrategy=RollingUpdate");
        tryAWrongImage("helm rollback akkad");
        updateWithADeadNode(nodeOf("akkad-0").equals(safeNode) ? "akkad-1" : "akkad-0");
        tryAWrongImage(upgradeTo("image.tag=current"));
    }

    private String nodeOf(String pod) {
        return operator.get("pod " + pod, ".spec.nodeName");
    }

    private void upgradeFromTheRelease(String safeNode) throws IOException {
        operator.installTheRelease("controller.podSpec.nodeName=" + safeNode);
        operator.awaitVoters(3);
        List<String> members = operator.members(3);
        List<String> pods = operator.uids(3);
        String kept = "configmap/akkad-state secret/akkad-peer secret/akkad-peer-ca";
        String uids = operator.get(kept, ".items[*].metadata.uid");

        String upgrade = "helm upgrade akkad deploy/helm/akkad --reset-then-reuse-values --set image.tag=current";
        assertThat(operator.refused(upgrade)).contains("networkPolicy.clients=namespace");
        assertThat(operator.uids(3)).isEqualTo(pods);

        step("upgrade with chosen clients");
        operator.sh(upgrade + ",networkPolicy.clients=namespace" + Operator.WAIT);

        assertThat(operator.get("statefulset akkad", ".spec.updateStrategy.type"))
                .isEqualTo("OnDelete");
        assertThat(operator.uids(3)).as("when helm has waited").doesNotContainAnyElementsOf(pods);
        operator.awaitVoters(3);
        assertThat(operator.members(3)).isEqualTo(members);
        assertThat(operator.get(kept, ".items[*].metadata.uid")).isEqualTo(uids);
        writer.check(3);
    }

    private void tryAWrongImage(String remedy) {
        List<String> others = operator.uids(2);

        operator.sh(upgradeTo("image.tag=crashing"));
        operator.await("kubectl get pod akkad-2 | grep -E 'Error|CrashLoopBackOff'");
        writer.awaitWrites(WRITES);
        operator.sh(remedy + Operator.WAIT);

        assertThat(operator.get("statefulset akkad", ".status.readyReplicas")).isEqualTo("3");
        assertThat(operator.uids(2)).isEqualTo(others);
        operator.awaitVoters(3);
        writer.check(3);
    }

    private void updateWithADeadNode(String victim) throws IOException {
        String node = nodeOf(victim);
        List<String> pods = operator.uids(3);
        NODES.halt(node);
        step("an update begins before Kubernetes has noticed");
        operator.sh("kubectl rollout restart statefulset akkad");
        operator.await(
                "akkad-2 is deleted",
                () -> !operator.get("pod akkad-2", ".metadata.deletionTimestamp")
                        .isEmpty());
        writer.awaitWrites(WRITES);
        operator.sh("kubectl rollout undo statefulset akkad");
        writer.awaitWrites(WRITES / 3);
        assertThat(operator.uids(3)).isEqualTo(pods);
        assertThatTheHookEndsWhenTheNodeReturns(node);
        operator.awaitVoters(3);
        writer.check(3);

        pods = operator.uids(3);
        NODES.halt(node);
        operator.awaitStatus("2 of 3 voters are ready.*");
        assertThat(operator.refused(upgradeTo("podLabels.round=two")))
                .contains("no voter is spare (not ready: " + victim);
        operator.sh(upgradeTo("podLabels.round=two,updateStrategy=OnDelete"));
        operator.awaitStatus("2 of 3 .*; to be updated: .*akkad-2");
        writer.awaitWrites(WRITES / 3);
        assertThat(operator.uids(3)).isEqualTo(pods);
        assertThat(operator.get("pod akkad-2", ".metadata.deletionTimestamp")).isEmpty();
        NODES.boot(node);
        operator.sh("kubectl rollout status deployment akkad-rollout");
        assertThat(operator.uids(3)).doesNotContainAnyElementsOf(pods);
        writer.check(3);
    }

    private void assertThatTheHookEndsWhenTheNodeReturns(String node) throws IOException {
        List<String> pods = operator.uids(3);
        NODES.boot(node);
        operator.await("akkad-2 is replaced", () -> !operator.uids(3).equals(pods));
    }
}
