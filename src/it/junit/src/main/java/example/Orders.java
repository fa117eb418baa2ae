package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.util.concurrent.CompletionException;

/** The code under test: places each order once, even if an answer is lost. */
public final class Orders {
    private static final int TRIES = 3;

    private final KV kv;

    public Orders(Client client) {
        this.kv = client.getKVClient();
    }

    public void place(String id) {
        ByteSequence key = ByteSequence.from("orders/" + id, UTF_8);
        for (int tries = 1; ; tries++) {
            try {
                kv.txn()
                        .If(new Cmp(key, Cmp.Op.EQUAL, CmpTarget.version(0)))
                        .Then(Op.put(key, ByteSequence.from("placed", UTF_8), PutOption.DEFAULT))
                        .commit()
                        .join();
                return;
            } catch (CompletionException unknownOutcome) {
                if (tries == TRIES) {
                    throw unknownOutcome;
                }
            }
        }
    }

    public long count() {
        GetOption all = GetOption.builder().isPrefix(true).withCountOnly(true).build();
        return kv.get(ByteSequence.from("orders/", UTF_8), all).join().getCount();
    }
}
