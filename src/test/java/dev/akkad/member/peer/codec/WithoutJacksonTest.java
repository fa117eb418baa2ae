package dev.akkad.member.peer.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Principal;
import dev.akkad.raft.Message;
import dev.akkad.raft.RaftEvent;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Loading Jackson would cost every start half a second of processor time. */
class WithoutJacksonTest {
    /** Runs in a class loader that has no library. */
    public static final class RoundTrips implements Callable<Boolean> {
        @Override
        public Boolean call() throws CodecException {
            PeerMessage beat = new PeerMessage.RaftBatch(List.of(new Message.TimeoutNow(2, 1, 3)), 0);
            List<RaftEvent> events = List.of(new RaftEvent.TermStarted(7));
            PeerMessage asked = new PeerMessage.TimeToLiveRequest(1, 2, true, Principal.NOBODY, 0);
            PeerMessage left = new PeerMessage.TimeToLiveResponse(1, true, 3, 4, List.of(Bytes.utf8("k")));
            return PeerCodec.decode(PeerCodec.encode(asked)).equals(asked)
                    && PeerCodec.decode(PeerCodec.encode(left)).equals(left)
                    && beat.equals(PeerCodec.decodeQuickly(PeerCodec.encode(beat)))
                    && PeerCodec.decodeQuickly(Bytes.utf8("damaged")) == null
                    && PeerCodec.decode(PeerCodec.encode(beat)).equals(beat)
                    && EventCodec.decode(EventCodec.encode(events)).equals(events);
        }
    }

    @Test
    void raftAndTheJournalNeedNoLibrary() throws Exception {
        URL[] ours = {location(PeerCodec.class), location(RoundTrips.class)};
        try (URLClassLoader loader = new URLClassLoader(ours, ClassLoader.getPlatformClassLoader())) {
            Object trips = loader.loadClass(RoundTrips.class.getName())
                    .getConstructor()
                    .newInstance();

            assertThat(((Callable<?>) trips).call()).isEqualTo(true);
        }
    }

    @Test
    void akkaBuildsNoJacksonSerializerAtTheStart() {
        var serializers = ConfigFactory.parseResources("akkad-member.conf")
                .withFallback(ConfigFactory.defaultReference())
                .getObject("akka.actor.serializers")
                .unwrapped();

        assertThat(serializers.values()).noneMatch(name -> name.toString().contains("jackson"));
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
