package dev.akkad.it.helm;

import static dev.akkad.it.helm.Operator.in;
import static dev.akkad.it.helm.Operator.step;
import static dev.akkad.it.helm.Operator.upgradeTo;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What Helm and kubectl do to a release. The control plane itself runs on akkad, as kubeadm's static pod. */
@Group.HelmTools
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmToolsIT {
    @RegisterExtension
    static final Nodes NODES = new Nodes(3, Nodes.Store.AKKAD_AS_STATIC_POD);

    private static final String ONE = "replicaCount=1,resources.requests.cpu=100m";
    private static final String SECURE = ONE + ",auth.enabled=true,tls.client.enabled=true";

    private Operator operator;

    @BeforeEach
    void enterANamespace() throws IOException {
        operator = NODES.operator();
    }

    @Test
    void theControlPlaneRunsOnAkkadAndStartsAPod() {
        NODES.requireOwn();
        operator.startPod("first", "akkad:current", "\"emptyDir\": {}", "echo running");

        operator.await("kubectl logs first | grep running");
        operator.await("kubectl -n kube-system wait --for=condition=Ready pod/etcd-node1");
        assertThat(operator.exec("-n kube-system etcd-node1", "curl -fsS localhost:2381/metrics"))
                .contains("akkad_heap_data_bytes")
                .containsPattern("etcd_mvcc_put_total \\d{3}");
        assertThat(operator.sh("ip route")).doesNotContain("default");
    }

    @Test
    void aRollbackAndAReplacingUpgradeKeepTheStateAndTheSecrets() throws IOException {
        Bucket bucket = Bucket.start(operator);
        operator.install(ONE + "," + Bucket.UNENCRYPTED_BACKUP + "prod");
        operator.awaitVoters(1);
        HelmPage.SECURE_IT.run(operator);
        operator.await(in("akkad-0", "akkadctl auth status | grep true"));
        operator.upgrade("tls.renewal=2");
        operator.exec("akkad-0", "echo changed | akkadctl user passwd root --interactive=false");
        operator.sh("kubectl patch secret akkad-root-password -p 'stringData: {password: changed}'");
        String kept = kept();

        step("roll back");
        operator.sh("helm rollback akkad 1" + Operator.WAIT);
        operator.awaitVoters(1);
        assertThat(operator.exec("akkad-0", "akkadctl auth status")).contains("true");
        bucket.awaitRevision(operator.put("after rollback"));
        operator.sh(upgradeTo("tls.renewal=2") + " --force-replace --server-side=false");
        assertThat(kept()).isEqualTo(kept);
        operator.sh("kubectl delete configmap akkad-state");
        operator.await("the state is back", () -> kept().equals(kept));

        assertThatTheAccountsAreLimited();
    }

    private void assertThatTheAccountsAreLimited() {
        assertThat(may("akkad", "update configmap/akkad-volumes")).isTrue();
        assertThat(List.of(
                        "update configmap/akkad-state",
                        "patch configmap/akkad-state",
                        "create configmaps",
                        "delete pod/akkad-0"))
                .noneMatch(action -> may("akkad", action));
        assertThat(List.of("akkad", "akkad-controller", "akkad-backup", "akkad-secrets"))
                .noneMatch(account -> Stream.of("create secrets", "list secrets", "get secret/storage")
                        .anyMatch(action -> may(account, action)));
    }

    private boolean may(String account, String action) {
        String answer = operator.run(
                        "kubectl auth can-i --as system:serviceaccount:$NAMESPACE:" + account + " " + action)
                .stdout()
                .strip();
        assertThat(answer).isIn("yes", "no");
        return answer.equals("yes");
    }

    private String kept() {
        return operator.get("secrets -l app.kubernetes.io/instance=akkad", ".items[*].data")
                + operator.state("epoch")
                + operator.state("history");
    }

    @Test
    void theReleasedChartsObjectsSurviveAnUpgradeAndItsRollback() throws IOException {
        operator.installTheRelease(SECURE);
        operator.awaitVoters(1);
        String kept = kept();

        HelmPage.UPGRADE_AND_ROLL_BACK.run(
                operator, script -> script.replace("--set ", "--set networkPolicy.clients=namespace --set "));
        operator.awaitVoters(1);
        assertThat(operator.get("pod akkad-0", ".spec.containers[0].image")).endsWith(":released");
        assertThat(kept()).isEqualTo(kept);

        step("the authorities of the release issue again");
        operator.upgrade("image.tag=current,tls.renewal=2,networkPolicy.clients=anybody");
        operator.awaitVoters(1);
        assertThat(kept()).isNotEqualTo(kept);
        operator.exec(
                "akkad-0",
                "curl -fsS --cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY"
                        + " https://localhost:2379/version");
    }

    @Test
    void aSubchartIsAppliedAgainAndAgainWithPruning() throws IOException {
        Path released = Charts.unpackRelease(operator.home().resolve("released"));
        String values = Operator.IMAGE + "," + SECURE;
        operator.sh("""
                mkdir -p shop/charts; cp -RL deploy/helm/akkad shop/charts
                echo '{apiVersion: v2, name: shop, version: 1.0.0,
                  dependencies: [{name: akkad, version: "*", condition: akkad.enabled}]}' >shop/Chart.yaml""");
        String apply = "helm template akkad shop --set " + Charts.under("akkad", "enabled=true," + values)
                + " | kubectl apply -f -";
        String prune = " --prune -l app.kubernetes.io/instance=akkad"
                + " --prune-allowlist core/v1/Secret --prune-allowlist core/v1/ConfigMap";
        operator.sh(
                "helm template akkad " + released + " --set " + values + ",image.tag=released | kubectl apply -f -");
        operator.awaitVoters(1);
        operator.put("key value");
        String kept = kept();

        for (String script : List.of(apply, apply + prune, "kubectl delete jobs --all; " + apply + prune)) {
            operator.sh(script);
            operator.await("kubectl wait --for=condition=Complete jobs --all");
            assertThat(kept()).isEqualTo(kept);
        }
        operator.sh("kubectl rollout status deployment akkad-rollout");
        assertThat(operator.get("pod akkad-0", ".spec.containers[0].image")).endsWith(":current");
        assertThat(operator.value("akkad-0", "key")).isEqualTo("value");
    }

    @Test
    void aClusterOfTheReleasedManifestTakesTheGeneratedOne() throws IOException {
        Writer writer = new Writer(operator);
        Charts.unpackRelease(operator.home().resolve("released"));
        apply("released/deploy/kubernetes/akkad.yaml", "released");
        operator.awaitVoters(3);
        writer.check(3);
        String members = operator.exec("akkad-0", "akkadctl member list | cut -d, -f1");

        apply("deploy/kubernetes/akkad.yaml", "current");
        operator.await(
                "the controller has updated every pod",
                () -> operator.get("pods -l app.kubernetes.io/name=akkad", ".items[*].spec.containers[0].image")
                        .matches("(\\S+:current ?){3}"));
        operator.awaitReadyPods("akkad", 3);
        operator.awaitVoters(3);
        assertThat(operator.get("statefulset akkad", ".spec.updateStrategy.type"))
                .isEqualTo("OnDelete");
        assertThat(operator.members(3))
                .containsExactlyInAnyOrderElementsOf(members.lines().toList());

        String lost = operator.state("member.akkad-0");
        operator.loseVolumes("akkad-0");
        operator.await(
                "its member is replaced",
                () -> !operator.state("member.akkad-0").equals(lost));
        operator.awaitVoters(3);
        writer.check(3);
    }

    private void apply(String file, String tag) {
        step("apply " + file);
        operator.sh("sed 's|akkad:VERSION|%s:%s|' %s | kubectl apply -f -".formatted(Images.REPOSITORY, tag, file));
    }
}
