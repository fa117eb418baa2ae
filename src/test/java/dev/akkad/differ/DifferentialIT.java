package dev.akkad.differ;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import dev.akkad.Group;
import dev.akkad.Judges;
import dev.akkad.SharesTheMachine;
import dev.akkad.Tier;
import dev.akkad.it.cluster.Form;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * akkad against etcd itself.
 *
 * <p>{@code -Dakkad.differ.requests} sets the number of requests, {@code -Dakkad.differ.seed} the first seed. The last
 * round runs a process, the others a server in this JVM.
 */
@SharesTheMachine
final class DifferentialIT {
    private static final long REQUESTS = Long.getLong("akkad.differ.requests", Tier.size(1_500, 20_000));
    private static final long SEED = Long.getLong("akkad.differ.seed", 1);
    /** From this many requests on, coverage must be complete. */
    private static final long ENOUGH = 20_000;

    /** Triggers both falsifications below within its first requests. */
    private static final long TAMPERED_SEED = 7;

    private static final long TAMPERED_REQUESTS = 150;

    /** Before a round asks for it on another thread, where its absence would be a failure. */
    @BeforeAll
    static void requireEtcd() {
        Judges.etcd();
    }

    @Test
    @Tier.Check
    @Group.Clients
    void akkadAnswersAsEtcdDoes() {
        Sweep here = new Sweep(Sweep.akkadIn(Form.THIS_JVM));
        Sweep process = new Sweep(Sweep.akkadIn(Form.PROCESS));

        long apart = REQUESTS >= 2 * Sweep.ROUND_REQUESTS ? Sweep.ROUND_REQUESTS : 0;
        here.run(SEED, REQUESTS - apart);
        process.run(SEED + REQUESTS / Sweep.ROUND_REQUESTS, apart);

        Coverage coverage = here.coverage();
        coverage.add(process.coverage());
        System.out.println(coverage);
        assertThat(coverage.succeeded())
                .as("share of requests that etcd answers")
                .isGreaterThan(0.9);
        if (REQUESTS >= ENOUGH) {
            assertThat(coverage.missing(Required.of(Judge.present())))
                    .as("never occurred")
                    .isEmpty();
        }
    }

    @Test
    @Group.Clients
    void aReplicaAnswersAsEtcdDoes() {
        Sweep replica = new Sweep(Sweep.akkadReplica());
        replica.run(SEED, REQUESTS / 5);

        assertThat(replica.coverage().succeeded())
                .as("share of requests that etcd answers")
                .isGreaterThan(0.9);
    }

    /** In this group, because it builds akkad-embed. */
    @Test
    @Group.Embedding
    void anEmbeddedMemberAnswersAsEtcdDoes() {
        Sweep embedded = new Sweep(Sweep.akkadEmbedded());

        embedded.run(SEED, REQUESTS / 3);

        assertThat(embedded.coverage().succeeded())
                .as("share of requests that etcd answers")
                .isGreaterThan(0.9);
    }

    @Test
    @Group.Clients
    void aWrongCountIsFound() {
        Sweep sweep = Sweep.tampered(new Tampering() {
            @Override
            public Answer answer(Step.Call call, Answer answer) {
                return answer instanceof Answer.Given given
                        ? new Answer.Given(oneTooMany(call, given.message()))
                        : answer;
            }
        });

        assertThatThrownBy(() -> sweep.run(TAMPERED_SEED, TAMPERED_REQUESTS))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("KV/Range { ")
                .hasMessageContaining("-Dakkad.differ.seed=");
    }

    private static Message oneTooMany(Step.Call call, Message message) {
        return call.request() instanceof RangeRequest request
                        && request.getCountOnly()
                        && message instanceof RangeResponse range
                ? range.toBuilder().setCount(range.getCount() + 1).build()
                : message;
    }

    @Test
    @Group.Clients
    void aLostPreviousValueIsFound() {
        Sweep sweep = Sweep.tampered(new Tampering() {
            @Override
            public WatchResponse watch(WatchResponse response) {
                WatchResponse.Builder builder = response.toBuilder();
                builder.getEventsBuilderList().forEach(event -> event.clearPrevKv());
                return builder.build();
            }
        });

        assertThatThrownBy(() -> sweep.run(TAMPERED_SEED, TAMPERED_REQUESTS))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Watch events");
    }
}
