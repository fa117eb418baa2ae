package dev.akkad.it.helm;

import static dev.akkad.it.helm.Operator.control;
import static dev.akkad.it.helm.Operator.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A release of one voter is given volumes that are foreign, old, or of another namespace. */
@Group.HelmVolumes
@Timeout(value = 50, unit = TimeUnit.MINUTES)
final class HelmVolumesIT {
    @RegisterExtension
    static final Nodes NODES = new Nodes(1, Nodes.Store.ETCD);

    private static final String ONE = "replicaCount=1,resources.requests.cpu=100m";

    private Operator operator;

    @BeforeEach
    void enterANamespace() throws IOException {
        operator = NODES.operator();
    }

    @Test
    void aNewReleaseWaitsWithTheOldOnesVolumeAndSoDoesAnotherNamespace() throws IOException {
        Bucket bucket = Bucket.start(operator);
        operator.install(ONE);
        operator.awaitVoters(1);
        operator.put("precious data");
        stopAnd("mv data real");
        operator.sh("helm uninstall akkad --cascade foreground");
        operator.sh("kubectl wait --for=delete statefulset,deployment --all --timeout=5m");
        operator.sh("kubectl delete configmap akkad-state");
        operator.install(ONE + "," + Bucket.UNENCRYPTED_BACKUP + "new");
        operator.awaitVoters(1);
        bucket.awaitRevision(operator.put("fresh data"));

        stopAnd("mv data data.fresh; mv real data");
        start();
        operator.awaitStatus(
                "no majority answers; akkad-0 has revision 2 of history .*, but the cluster last served .*");
        choose(operator, "akkad-0: revision 2 ");
        assertThat(operator.value("akkad-0", "precious")).isEqualTo("data");

        choose(operator, "akkad-0, data.fresh: revision 2 ");
        assertThat(operator.value("akkad-0", "fresh")).isEqualTo("data");
        moveToAnotherNamespace();
    }

    private void moveToAnotherNamespace() throws IOException {
        String volume = operator.get("pvc data-akkad-0", ".spec.volumeName");
        String policy = operator.get("pv " + volume, ".spec.persistentVolumeReclaimPolicy");
        Operator copy = NODES.operator();
        String patch = "kubectl patch pv " + volume + " -p ";
        operator.sh(patch
                + "'spec: {persistentVolumeReclaimPolicy: Retain}'; helm uninstall akkad; kubectl delete pvc --all");
        copy.sh(patch + "\"spec: {claimRef: {namespace: $NAMESPACE, uid: null, resourceVersion: null}}\"");
        copy.install(ONE);

        copy.awaitStatus("no majority answers; akkad-0 has the data of the member at akkad-0.akkad."
                + operator.home().getFileName() + ".*");
        copy.sh(patch + "'spec: {persistentVolumeReclaimPolicy: " + policy + "}'");
        choose(copy, "akkad-0: revision 2 ");

        assertThat(copy.exec("akkad-0", "akkadctl member list"))
                .doesNotContain(operator.home().getFileName().toString());
        assertThat(copy.value("akkad-0", "fresh")).isEqualTo("data");
    }

    @Test
    void anOldSnapshotWaitsAndTheBackupTakesTheClusterForthAndBack() throws IOException {
        Bucket bucket = Bucket.start(operator);
        String values = ONE + "," + Bucket.UNENCRYPTED_BACKUP + "prod";
        operator.install(values);
        operator.awaitVoters(1);
        long old = operator.put("colour old");
        bucket.awaitRevision(old);
        stopAnd("cp -a data snapshot");
        operator.sh("kubectl get configmap akkad-state -o yaml >state.yaml");
        step("start without the controller");
        scale("deployment/akkad-controller", 0);
        start();
        operator.awaitReadyPods("akkad", 1);
        bucket.awaitRevision(operator.put("colour new"));

        stopAnd("rm -r data; mv snapshot data");
        operator.sh("kubectl delete -f state.yaml; kubectl create -f state.yaml");
        scale("deployment/akkad-controller", 1);
        start();
        operator.awaitStatus("no majority answers; akkad-0 has revision 2 .*, but the backup has revision 3;.*");
        operator.await("the choices are stored", () -> operator.state("choices").contains("--discard-newer"));
        assertThat(operator.refused(control("recover akkad-0 --yes"))).contains("but the backup has revision 3");
        assertThat(operator.refused(control("recover backup --rev 99"))).contains("revision 99 is not in the backup");
        choose(operator, "the backup's generation 1: revision 3 ");
        assertThat(operator.value("akkad-0", "colour")).isEqualTo("new");

        long last = operator.put("colour newest");
        HelmPage.GO_BACK_ON_PURPOSE.run(operator, script -> script.replace("REVISION", Long.toString(old)));
        assertThat(operator.value("akkad-0", "colour")).isEqualTo("old");
        long next = operator.put("colour again");
        assertThat(next).isGreaterThan(last);
        bucket.awaitRevision(next);

        HelmPage.UNINSTALL.run(operator);
        assertThat(operator.sh("kubectl get pvc,configmap,secret -o name")).doesNotContain("akkad");
        operator.install(values);
        operator.awaitStatus(".* holds a backup, so a cluster has run before.*");
        HelmPage.WHEN_THE_NAMESPACE_IS_LOST.run(operator);
        assertThat(operator.value("akkad-0", "colour")).isEqualTo("again");
    }

    /** Runs the command that is printed for a candidate. */
    private static void choose(Operator operator, String candidate) {
        String choices = operator.sh(control("recover"));
        assertThat(choices).contains(candidate);
        assertThat(operator.sh(choices.substring(choices.indexOf(candidate))
                        .lines()
                        .toList()
                        .get(1)))
                .contains("The cluster serves again");
        operator.awaitVoters(1);
    }

    private void stopAnd(String script) {
        step(script);
        scale("statefulset/akkad", 0);
        operator.await("kubectl wait --for=delete pod/akkad-0");
        operator.startPod(
                "hand", "akkad:current", "\"persistentVolumeClaim\": {\"claimName\": \"data-akkad-0\"}", script);
        operator.await(script, () -> operator.get("pod hand", ".status.phase").equals("Succeeded"));
        operator.sh("kubectl delete pod hand");
    }

    private void start() {
        scale("statefulset/akkad", 1);
    }

    private void scale(String workload, int replicas) {
        operator.sh("kubectl scale " + workload + " --replicas " + replicas);
    }
}
