package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;

final class Greeting {
    private Greeting() {}

    static boolean exists(ClientBuilder etcd) {
        try (Client client = etcd.build()) {
            return client.getKVClient().get(ByteSequence.from("greeting", UTF_8)).join().getCount() > 0;
        }
    }
}
