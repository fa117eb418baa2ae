package dev.akkad.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.raft.Input;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LeaderTransfersTest {
    private final LeaderTransfers transfers = new LeaderTransfers();
    private final List<String> told = new ArrayList<>();

    @Test
    void aWaiterIsNotifiedOnceItsTargetLeads() {
        transfers.await(() -> 3, leader -> leader == 3, () -> true, () -> told.add("three leads"));

        transfers.leads(0);
        transfers.leads(2);
        assertThat(told).isEmpty();
        transfers.leads(3);
        transfers.leads(3);

        assertThat(told).containsExactly("three leads");
        assertThat(transfers.isEmpty()).isTrue();
    }

    @Test
    void aWaiterThatGaveUpIsForgotten() {
        transfers.await(() -> 3, leader -> leader == 3, () -> false, () -> told.add("three leads"));

        transfers.leads(2);

        assertThat(transfers.isEmpty()).isTrue();
        assertThat(told).isEmpty();
    }

    @Test
    void oneLeaderChangeAnswersAllMatchingWaiters() {
        transfers.await(() -> 2, leader -> leader != 1, () -> true, () -> told.add("one is free"));
        transfers.await(() -> 2, leader -> leader == 2, () -> true, () -> told.add("two leads"));
        transfers.await(() -> 3, leader -> leader == 3, () -> true, () -> told.add("three leads"));

        transfers.leads(2);

        assertThat(told).containsExactly("one is free", "two leads");
        assertThat(transfers.isEmpty()).isFalse();
    }

    @Test
    void aTransferWaitsWhileItsTargetIsLoading() {
        transfers.await(() -> 3, leader -> leader == 3, () -> true, () -> {});

        assertThat(transfers.next(0, id -> true)).isNull();
        assertThat(transfers.next(0, id -> false)).isEqualTo(new Input.TransferLeadership(3));
        assertThat(transfers.next(3, id -> false)).isNull();
    }

    @Test
    void anotherHeirIsChosenWhenTheFirstTurnsOutToBeLoading() {
        long[] heir = {2};
        transfers.await(() -> heir[0], leader -> leader != 1, () -> true, () -> {});
        assertThat(transfers.next(0, id -> false)).isEqualTo(new Input.TransferLeadership(2));

        heir[0] = 3;

        assertThat(transfers.next(0, id -> id == 2)).isEqualTo(new Input.TransferLeadership(3));
    }

    @Test
    void aTransferThatTimedOutIsNotRepeated() {
        transfers.await(() -> 3, leader -> leader == 3, () -> true, () -> {});
        assertThat(transfers.next(0, id -> false)).isNotNull();

        assertThat(transfers.next(0, id -> false)).isNull();
        assertThat(transfers.next(0, id -> true)).isNull();
        assertThat(transfers.next(0, id -> false)).isNull();
    }

    @Test
    void aLeaderThatStopsRepeatsATransferThatTimedOut() {
        transfers.insist();
        transfers.await(() -> 3, leader -> leader == 3, () -> true, () -> {});
        assertThat(transfers.next(0, id -> false)).isNotNull();
        assertThat(transfers.next(3, id -> false)).isNull();

        assertThat(transfers.next(0, id -> false)).isEqualTo(new Input.TransferLeadership(3));
    }

    @Test
    void aTransferDoesNotBeginAfterItsCallerGaveUp() {
        transfers.await(() -> 3, leader -> leader == 3, () -> false, () -> {});

        assertThat(transfers.next(0, id -> false)).isNull();
    }
}
