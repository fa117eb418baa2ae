package dev.akkad.tools.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RevisionJoinerTest {
    private final RevisionJoiner joiner = new RevisionJoiner(5);
    private final List<String> revisions = new ArrayList<>();

    @Test
    void aRevisionIsPassedOnOnlyWhenItIsWhole() throws Exception {
        add(events(5, 6, 6).setFragment(true));
        add(events(6).setFragment(true));
        add(events());
        assertThat(revisions).containsExactly("5 has 1");

        add(events(6, 7));

        joiner.requireUnbroken();
        assertThat(revisions).containsExactly("5 has 1", "6 has 4", "7 has 1");
    }

    @ParameterizedTest
    @ValueSource(longs = {5, 7})
    void nothingFollowsASkippedOrRepeatedRevision(long wrong) {
        add(events(5));
        add(events(wrong));
        add(events(6));

        assertThat(revisions).containsExactly("5 has 1");
        assertThatThrownBy(joiner::requireUnbroken).hasMessage("the watch sent revision %d instead of 6", wrong);
    }

    @Test
    void aCompactionIsAGapAndAnotherCancellationIsNot() {
        add(events().setCanceled(true).setCancelReason("permission denied"));
        assertThatThrownBy(joiner::requireUnbroken).isInstanceOf(RpcException.class);

        add(events().setCanceled(true).setCompactRevision(9));
        assertThatThrownBy(joiner::requireUnbroken).isInstanceOf(ChangeFeed.GapException.class);
    }

    private void add(WatchResponse.Builder response) {
        joiner.add(
                response.build(),
                Instant.EPOCH,
                whole -> revisions.add(whole.number() + " has " + whole.events().size()));
    }

    private static WatchResponse.Builder events(long... numbers) {
        WatchResponse.Builder response = WatchResponse.newBuilder();
        LongStream.of(numbers)
                .forEach(number -> response.addEventsBuilder().getKvBuilder().setModRevision(number));
        return response;
    }
}
