package dev.akkad.it.helm;

import static dev.akkad.it.helm.Charts.under;
import static dev.akkad.it.helm.Operator.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The chart beside a second alias, and as Flux and Argo CD apply it. The control plane has newer gates turned on. */
@Group.HelmBeside
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmBesideIT {
    @RegisterExtension
    static final Nodes NODES = new Nodes(3, Nodes.Store.ETCD, Kube.NEWER_GATES);

    private static final String SMALL = Operator.IMAGE + ",resources.requests.cpu=100m";
    private static final String EVENTS = "akkad-events-akkad";

    private Operator operator;

    @BeforeEach
    void enterANamespace() throws IOException {
        operator = NODES.operator();
    }

    @Test
    void theReleasedChartIsUpgradedUnderWritesAndGainsASecondCluster() throws IOException {
        Path home = operator.home();
        Charts.withTwoAliases(home.resolve("released"), Charts.unpackRelease(home.resolve("unpacked")));
        Charts.withTwoAliases(home.resolve("current"), Path.of(Kube.CHART));
        Writer writer = new Writer(operator);
        operator.sh("helm install akkad released --set events.enabled=false,"
                + under("main", SMALL + ",image.tag=released"));
        operator.awaitVoters(3);
        writer.check(3);
        List<String> members = operator.members(3);
        List<String> pods = operator.uids(3);

        step("upgrade as Flux does: without links, and with the commit in the version");
        operator.sh("find current -type l -delete; helm package current --version 1.0.0+0123456789ab");
        operator.sh("helm upgrade akkad site-1.0.0+0123456789ab.tgz" + Operator.WAIT + " --set "
                + under("main", SMALL + ",networkPolicy.clients=namespace") + ","
                + under("events", SMALL + ",clusterName=events,replicaCount=1"));

        assertThat(operator.get("statefulset akkad", ".spec.updateStrategy.type"))
                .isEqualTo("OnDelete");
        assertThat(operator.uids(3)).doesNotContainAnyElementsOf(pods);
        assertThat(operator.members(3)).isEqualTo(members);
        writer.check(3);
        assertThatTheClustersAreApart();
    }

    private void assertThatTheClustersAreApart() {
        operator.exec(EVENTS + "-0", "akkadctl put only events");
        assertThat(operator.exec(EVENTS + "-0", "akkadctl get '' --prefix --keys-only")
                        .strip())
                .isEqualTo("only");
        assertThat(operator.value("akkad-0", "only")).isEmpty();
        assertThat(podsBehind("akkad-client")).containsExactlyInAnyOrder("akkad-0", "akkad-1", "akkad-2");
        assertThat(podsBehind(EVENTS + "-client")).containsExactly(EVENTS + "-0");

        step("an eviction, which the server would refuse for a pod with two budgets");
        operator.await("""
                kubectl create --raw /api/v1/namespaces/$NAMESPACE/pods/akkad-0/eviction?dryRun=All -f - \\
                  <<<'{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "akkad-0"}}'""");
    }

    private String[] podsBehind(String service) {
        String slices = "endpointslices -l kubernetes.io/service-name=" + service;
        return operator.get(slices, ".items[*].endpoints[*].targetRef.name").split(" ", -1);
    }

    @Test
    void argoCdsRenderingInstallsRenewsAndSwitchesTheStrategy() {
        String values = SMALL + ",replicaCount=1";
        syncAsArgoCd(values + ",updateStrategy=RollingUpdate");
        operator.awaitVoters(1);
        operator.put("key value");
        List<String> pods = operator.uids(1);
        String certificate = operator.get("secret akkad-peer", ".data");

        syncAsArgoCd(values + ",updateStrategy=RollingUpdate,tls.renewal=2");
        assertThat(operator.get("secret akkad-peer", ".data")).isNotEqualTo(certificate);

        syncAsArgoCd(values + ",tls.renewal=2");
        operator.sh("kubectl rollout status deployment akkad-rollout");
        assertThat(operator.uids(1)).isEqualTo(pods);
        assertThat(operator.value("akkad-0", "key")).isEqualTo("value");
    }

    /**
     * Argo CD renders without a server, and compares all objects but the hooks. Only if one differs does it run the
     * hooks, apply the rest, and delete the hooks. A difference that remained would make it sync again and again.
     */
    private void syncAsArgoCd(String values) {
        step("sync " + values);
        String render = "helm template akkad deploy/helm/akkad --namespace $NAMESPACE --set " + values;
        String compare = "kubectl diff --server-side -f objects.yaml";
        operator.sh(render + " --no-hooks >objects.yaml");
        operator.sh(render + " --show-only templates/secrets.yaml >hooks.yaml");
        assertThat(operator.run(compare).exit()).as("an object differs").isEqualTo(1);

        operator.sh("kubectl create -f hooks.yaml");
        operator.await("kubectl wait --for=condition=Complete jobs --all");
        operator.sh("kubectl apply --server-side -f objects.yaml; kubectl delete -f hooks.yaml");
        operator.await(compare);
    }
}
