package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.akkad.embed.AkkadCluster;
import dev.akkad.embed.jetcd.EtcdClusterExtension;
import dev.akkad.embed.junit.AkkadTest;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@AkkadTest(reset = true)
class GreetingTest {
    @RegisterExtension
    static final EtcdClusterExtension NAMED = EtcdClusterExtension.builder().build();

    @Test
    void byEndpoints(AkkadCluster etcd) {
        assertEquals("dev.akkad.embed", AkkadCluster.class.getModule().getName());
        assertFalse(Greeting.exists(Client.builder().endpoints(etcd.clientEndpoints())));
    }

    @Test
    void byName() {
        assertFalse(Greeting.exists(Client.builder().target("cluster://" + NAMED.clusterName())));
    }
}
