package dev.akkad.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ArrivingRequestsTest {
    private final ArrivingRequests requests = new ArrivingRequests(() -> 100_000);
    private final List<Runnable> loop = new ArrayList<>();
    private final List<String> refused = new ArrayList<>();

    private ArrivingRequests.Loan loan(String name) {
        return requests.loan(loop::add, () -> refused.add(name));
    }

    @Test
    void newRequestsAreRefusedOnlyUntilTheOldOnesHaveStalled() {
        ArrivingRequests.Loan late = loan("late");
        assertThat(loan("stalled").growTo(50_000, 0) && late.growTo(50_000, 0)).isTrue();
        assertThat(loan("small").growTo(1000, 1)).isTrue();
        assertThat(loan("early").growTo(60_000, 1)).isFalse();

        assertThat(loan("next").growTo(60_000, ArrivingRequests.STALL_NANOS)).isTrue();
        late.giveBack();
        loop.forEach(Runnable::run);

        assertThat(refused).containsExactly("stalled");
        assertThat(loan("last").growTo(40_000, ArrivingRequests.STALL_NANOS)).isTrue();
    }
}
