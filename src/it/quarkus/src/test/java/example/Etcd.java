package example;

import dev.akkad.embed.AkkadCluster;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.util.Map;

public class Etcd implements QuarkusTestResourceLifecycleManager {
    private AkkadCluster etcd;

    @Override
    public Map<String, String> start() {
        etcd = AkkadCluster.start();
        return Map.of("app.etcd", etcd.connectString());
    }

    @Override
    public void stop() {
        etcd.close();
    }
}
