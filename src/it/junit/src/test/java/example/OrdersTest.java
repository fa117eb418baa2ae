package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.akkad.embed.AkkadCluster;
import dev.akkad.embed.junit.AkkadTest;
import io.etcd.jetcd.Client;
import org.junit.jupiter.api.Test;

@AkkadTest
class OrdersTest {
    @Test
    void oneOrderWhenTheAnswerIsLost(AkkadCluster etcd) {
        try (Client client = Client.builder().endpoints(etcd.clientEndpoints()).build()) {
            etcd.loseAnswers(1);
            new Orders(client).place("4711");
            assertEquals(1, new Orders(client).count());
        }
    }
}
