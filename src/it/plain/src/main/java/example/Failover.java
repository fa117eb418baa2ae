package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.embed.AkkadCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;

/** Run with {@code mvn compile exec:exec}. */
public final class Failover {
    public static void main(String[] arguments) {
        ByteSequence key = ByteSequence.from("greeting", UTF_8);
        try (AkkadCluster etcd = AkkadCluster.start(3);
                Client client =
                        Client.builder().endpoints(etcd.clientEndpoints()).build()) {
            client.getKVClient().put(key, ByteSequence.from("hello", UTF_8)).join();
            etcd.leader().kill();
            System.out.println(etcd.leader().name() + " leads now and has "
                    + client.getKVClient()
                            .get(key)
                            .join()
                            .getKvs()
                            .get(0)
                            .getValue()
                            .toString(UTF_8));
        }
    }
}
