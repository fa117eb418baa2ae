package dev.akkad.machine.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.machine.Applied;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.RandomRequests;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a caller waits, and how much memory is available, affects only the response. */
final class AnswerRoomTest {
    private static final int STEPS = 300;

    private static ReadBudget room(long bytes) {
        long[] left = {bytes};
        return new ReadBudget() {
            @Override
            public boolean take(long wanted) {
                left[0] -= wanted;
                return left[0] >= 0;
            }

            @Override
            public void giveBack() {}
        };
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyMemberComesToTheSameState(long seed) {
        RandomRequests requests = new RandomRequests(seed);
        Random random = new Random(-seed);
        MachineKit setBudget = new MachineKit();
        MachineKit following = new MachineKit();
        MachineKit narrow = new MachineKit();
        for (int step = 0; step < STEPS; step++) {
            Request request = requests.next(setBudget.machine.revision());
            Applied told = setBudget.apply(request);
            Applied untold = following.apply(request, ReadBudget.NOBODY);
            Applied cut = narrow.apply(request, room(random.nextInt(600)));
            for (Applied other : List.of(untold, cut)) {
                assertThat(other.events()).isEqualTo(told.events());
                assertThat(other.revision()).isEqualTo(told.revision());
                assertThat(other.leaseChanges()).isEqualTo(told.leaseChanges());
            }
            if (told.outcome() instanceof Outcome.Refused) {
                assertThat(untold.outcome()).isEqualTo(told.outcome());
            }
            boolean isCut = cut.outcome().equals(new Outcome.Refused(EtcdError.DONE_WITHOUT_ANSWER));
            assertThat(isCut || cut.outcome().equals(told.outcome())).isTrue();
        }
        assertThat(following.hash()).isEqualTo(setBudget.hash());
        assertThat(narrow.hash()).isEqualTo(setBudget.hash());
    }

    @Test
    void readsNeedAWaitingCallerAndStayWithinTheMemoryLimit() {
        MachineKit kit = new MachineKit();
        for (int i = 0; i < 10; i++) {
            kit.done(new Request.Put(Bytes.utf8("big" + i), Bytes.wrap(new byte[1_000]), 0, false, false, false));
        }
        List<Request.Op> ops = new ArrayList<>();
        ops.add(MachineKit.put("small", "1"));
        for (int i = 0; i < 100; i++) {
            ops.add(MachineKit.get(MachineKit.onwards("big")));
        }
        Request txn = MachineKit.txn(List.of(), ops, List.of());

        int before = kit.store.reads();
        kit.apply(txn, ReadBudget.NOBODY);
        kit.apply(new Request.DeleteRange(MachineKit.key("small"), true), ReadBudget.NOBODY);
        assertThat(kit.store.reads()).isEqualTo(before);

        Applied cut = kit.apply(txn, room(25_000));
        assertThat(cut.outcome()).isEqualTo(new Outcome.Refused(EtcdError.DONE_WITHOUT_ANSWER));
        assertThat(cut.events()).hasSize(1);
        assertThat(kit.store.reads()).isBetween(before + 10, before + 30);
    }
}
