package example

import dev.akkad.embed.AkkadCluster
import dev.akkad.embed.junit.AkkadTest
import io.etcd.jetcd.ByteSequence
import io.etcd.jetcd.Client
import org.junit.jupiter.api.Test

@AkkadTest(members = 3)
class LocksTest {
    @Test
    fun `the lock is free once its lease has expired`(etcd: AkkadCluster) {
        Client.builder().endpoints(etcd.clientEndpoints()).build().use { client ->
            val name = ByteSequence.from("job", Charsets.UTF_8)
            val lease = client.leaseClient.grant(60).get().id
            client.lockClient.lock(name, lease).get()
            etcd.expireLease(lease)
            client.lockClient.lock(name, client.leaseClient.grant(60).get().id).get()
        }
    }
}
