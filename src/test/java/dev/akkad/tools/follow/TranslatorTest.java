package dev.akkad.tools.follow;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.wire.Origin;
import dev.akkad.machine.wire.Requests;
import dev.akkad.machine.wire.Responses;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.machine.wire.pb.standbypb.ReplayedRevision;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Two state machines, which validate transactions as etcd does. */
final class TranslatorTest implements Translator.Before {
    private final Random random = new Random(1);
    private final Machine source = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);
    private final Machine target = Machine.open(new MemoryStore(), MachineSettings.DEFAULT);

    @Test
    void anyTransactionIsReplayedAsAValidOneWithTheSameEvents() throws Exception {
        int awkward = 0;
        for (int i = 0; i < 6000; i++) {
            Request original = Requests.of(AwkwardWrites.txn(ops(2)).build());
            List<Event> events = source.validate(original).isPresent() ? List.of() : apply(source, original);
            if (!events.isEmpty()) {
                awkward += Translator.isPlain(events, 128) ? 0 : 1;
                ReplayedRevision request =
                        Translator.isPlain(events, 2) ? Translator.literal(events) : Translator.condensed(events, this);
                Request replay = Requests.of(EtcdTransactions.of(new Target.Step(0, events.get(0), request))
                        .build());

                assertThat(target.validate(replay)).as("%s", original).isEmpty();
                assertThat(apply(target, replay)).as("%s", original).isEqualTo(events);
                if (Translator.isPlain(events, 128)) {
                    assertThat(apply(target, replay)).as("when repeated").isEmpty();
                }
            }
        }
        assertThat(awkward).isGreaterThan(100);
    }

    @Test
    void anExpiryIsRecognizedAlthoughTheTargetCannotListTheLease() throws Exception {
        for (Machine machine : List.of(source, target)) {
            apply(machine, new Request.LeaseGrant(7, 60));
            IntStream.range(1000, 2000).forEach(i -> apply(machine, MachineKit.put("k" + i, "", i % 2 * 7L)));
        }

        assertThat(Translator.condensed(apply(source, new Request.LeaseRevoke(7)), this)
                        .getRevokedLease())
                .isEqualTo(7);
    }

    private Stream<RequestOp> ops(int depth) {
        return IntStream.rangeClosed(0, random.nextInt(4)).mapToObj(i -> switch (random.nextInt(depth == 0 ? 10 : 14)) {
            case 0 -> AwkwardWrites.delete(key(), key());
            case 1 -> AwkwardWrites.delete(key(), random.nextBoolean() ? "\0" : "");
            case 2, 3 -> AwkwardWrites.delete(key(), "");
            case 10, 11, 12, 13 -> AwkwardWrites.nested(ops(depth - 1));
            default -> AwkwardWrites.put(key(), 0);
        });
    }

    private String key() {
        return Character.toString('a' + random.nextInt(16));
    }

    private static List<Event> apply(Machine machine, Request request) {
        return machine.apply(machine.appliedIndex() + 1, 1, request).events().stream()
                .map(event -> Event.newBuilder()
                        .setTypeValue(event.type().ordinal())
                        .setKv(KeyValue.newBuilder()
                                .setKey(ByteString.copyFromUtf8(event.kv().key().utf8()))
                                .setModRevision(event.kv().modRevision())
                                .setVersion(event.kv().version()))
                        .build())
                .toList();
    }

    @Override
    public RangeResponse range(RangeRequest.Builder request) {
        return (RangeResponse) Responses.of(
                new Origin(0, 0, 0), ((Outcome.Done) target.read(Requests.of(request.build()))).response());
    }

    @Override
    public List<ByteString> keysOf(long lease) {
        return List.of();
    }
}
