package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.mvcc.Revision;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A session whose history reader finds revision 2 too large for memory. */
final class LargeRevisionTest {
    private record Unread(long count, long bytes) implements WatchListener.UnreadEvents {
        @Override
        public void readAfter(Revision last, Consumer<List<WatchEvent>> reply) {
            throw new AssertionError("only the client port reads them");
        }
    }

    private final SessionRig rig = new SessionRig();

    private WatchResponse responseTo(String options, long restBytes) {
        rig.world.put("a", "1");
        rig.world.put("a", "2");
        rig.restartHub(3);
        rig.credit(32).toSession.add(SessionRig.create(0, "a", "", 2, options));
        while (rig.toReader.isEmpty()) {
            assertThat(rig.stepSession() || rig.stepHub()).isTrue();
        }
        SessionRig.PendingRead read = rig.toReader.remove();
        WatchEvent first = rig.world.select(read.request().selection(), 2).get(0);
        List<WatchResponse> sent = rig.tell(new SessionCommand.HistoryRead(
                        read.readId(), new HistoryReader.Large(first, new Unread(9, restBytes))))
                .take();
        assertThat(sent).hasSize(2);
        return sent.get(1);
    }

    @Test
    void itIsOneResponseAndTheNextWaitsUntilItIsSent() {
        WatchResponse large = responseTo("", 1 << 30);

        assertThat(large.fragment()).isFalse();
        assertThat(large.eventCount()).isEqualTo(10);
        assertThat(rig.credit(large.credit()).take())
                .extracting(next -> next.events().get(0).event().revision().main())
                .containsExactly(3L);
    }

    @Test
    void beyondTheLargestMessageTheWatchIsCancelledAsCompacted() {
        assertThat(responseTo("", Integer.MAX_VALUE)).isEqualTo(Responses.compacted(0, 3));
    }

    @Test
    void aClientThatAskedForFragmentsGetsAnySize() {
        assertThat(responseTo("f", 1L << 40).fragment()).isTrue();
    }
}
