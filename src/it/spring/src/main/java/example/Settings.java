package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import jakarta.annotation.PreDestroy;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;

/** The code under test. */
@Service
public class Settings {
    private final Client client;

    Settings(@Value("${app.etcd}") String endpoints) {
        this.client = Client.builder().endpoints(endpoints.split(",")).build();
    }

    public void set(String name, String value) {
        client.getKVClient()
                .put(ByteSequence.from(name, UTF_8), ByteSequence.from(value, UTF_8))
                .join();
    }

    public String get(String name) {
        return client.getKVClient()
                .get(ByteSequence.from(name, UTF_8))
                .join()
                .getKvs()
                .get(0)
                .getValue()
                .toString(UTF_8);
    }

    @PreDestroy
    void close() {
        client.close();
    }
}
