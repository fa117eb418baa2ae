package dev.akkad.api.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.api.call.Frames;
import dev.akkad.base.Bytes;
import dev.akkad.machine.mvcc.Event;
import dev.akkad.machine.mvcc.KeyValue;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.wire.KeyValues;
import dev.akkad.machine.wire.Origin;
import dev.akkad.member.client.WatchListener.WatchEvent;
import dev.akkad.member.client.WatchListener.WatchResponse;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class WatchFramesTest {
    private static final Origin ORIGIN = new Origin(-1, 2, 3);
    private static final KeyValue LIVE = new KeyValue(Bytes.utf8("k"), 2, 3, 2, Bytes.utf8("v".repeat(200)), -7);
    private static final KeyValue GONE = new KeyValue(Bytes.utf8("k"), 0, 4, 0, Bytes.EMPTY, 0);
    private static final List<WatchEvent> EVENTS = List.of(
            new WatchEvent(new Event(Event.Type.PUT, LIVE, new Revision(3, 0)), null),
            new WatchEvent(new Event(Event.Type.DELETE, GONE, new Revision(4, 0)), null),
            new WatchEvent(new Event(Event.Type.DELETE, GONE, new Revision(4, 0)), LIVE));

    @Test
    void eachFrameIsProtobufsWhateverCameBefore() {
        Random random = new Random(1);
        WatchFrames frames = new WatchFrames(ORIGIN);
        for (int i = 0; i < 1_000; i++) {
            long id = random.nextInt(200) - 1L;
            long revision = 100L * random.nextInt(3);
            int from = random.nextInt(2);
            List<WatchEvent> events = EVENTS.subList(from, from + random.nextInt(3));
            WatchResponse response = i % 7 == 0
                    ? new WatchResponse(id, revision, i % 2 == 0, true, 5, "why", false, List.of())
                    : new WatchResponse(id, revision, i % 2 == 0, false, 0, "", i % 3 == 0, events);

            assertThat(frames.of(response)).isEqualTo(expected(response));
        }
    }

    private static byte[] expected(WatchResponse response) {
        var message = dev.akkad.machine.wire.pb.etcdserverpb.WatchResponse.newBuilder()
                .setHeader(ORIGIN.header(response.revision()))
                .setWatchId(response.watchId())
                .setCreated(response.created())
                .setCanceled(response.canceled())
                .setCompactRevision(response.compactRevision())
                .setCancelReason(response.cancelReason())
                .setFragment(response.fragment());
        for (WatchEvent each : response.events()) {
            var event = message.addEventsBuilder()
                    .setTypeValue(each.event().type() == Event.Type.DELETE ? 1 : 0)
                    .setKv(KeyValues.proto(each.event().kv()));
            if (each.prevKv() != null) {
                event.setPrevKv(KeyValues.proto(each.prevKv()));
            }
        }
        return Frames.encode(message.build());
    }
}
