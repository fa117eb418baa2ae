package dev.akkad.member.peer.link;

import static dev.akkad.member.peer.link.Connection.Ending.LOST;
import static dev.akkad.member.peer.remote.PeerTransport.Lane.ENTRIES;
import static dev.akkad.member.peer.remote.PeerTransport.Lane.RAFT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.link.PeerLinks.Admission;
import dev.akkad.member.peer.remote.PeerTransport.Lane;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerLinksTest {
    private static final long CLUSTER = 7;
    private static final long SELF = 1;
    private static final long PEER = 2;
    private static final PeerLinks.Timing TIMING = PeerLinks.Timing.of(1000);

    private final List<String> done = new ArrayList<>();
    private final List<Connection> dialled = new ArrayList<>();
    private PeerLinks links = new PeerLinks(new Greeting(CLUSTER, SELF), TIMING, SizeLimits.ASSUMED, new Recorder());
    private final List<Long> disconnected = new ArrayList<>();
    private long now;
    private long queued;
    private int dropped;

    @BeforeEach
    void meet() {
        links.resolve(PEER, List.of("http://a:1"));
    }

    private void send(Lane lane, String text) {
        links.send(PEER, lane, CompositeBytes.of(Bytes.utf8(text)), now);
    }

    private Connection last() {
        return dialled.get(dialled.size() - 1);
    }

    private Connection connect(Lane lane) {
        send(lane, "first");
        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);
        done.clear();
        return last();
    }

    private void pass(long millis) {
        for (long end = now + millis; now < end; ) {
            if (++now % TIMING.tickMillis() == 0) {
                links.tick(now);
            }
        }
    }

    private Admission introduce(long from, String... urls) {
        return links.onIntroduction(new Introduction(new Greeting(CLUSTER, from), SELF, List.of(urls)), now);
    }

    @Test
    void aBrokenConnectionForHeartbeatsIsDialledAgainAtOnceButNotInALoop() {
        links = new PeerLinks(
                new Greeting(CLUSTER, SELF), TIMING.withFastFailover(true), SizeLimits.ASSUMED, new Recorder());
        meet();
        Connection first = connect(RAFT);
        pass(100);

        links.onEnded(first, Connection.Ending.LOST, now);
        assertThat(dialled).hasSize(2);

        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);
        links.onEnded(last(), Connection.Ending.LOST, now);
        assertThat(dialled).hasSize(2);
    }

    @Test
    void aPeerThatExitsIsNotTakenForOneThatRefuses() {
        links = new PeerLinks(
                new Greeting(CLUSTER, SELF), TIMING.withFastFailover(true), SizeLimits.ASSUMED, new Recorder());
        meet();
        links.onEnded(connect(RAFT), Connection.Ending.LOST, now);
        send(RAFT, "a");

        links.onEnded(last(), Connection.Ending.REFUSED, now);
        pass(TIMING.electionMillis() / 2);

        assertThat(done).containsExactly("dial 2 http://a:1", "dial 3 http://a:1");
    }

    @Test
    void nothingGoesBeforeTheGreeting() {
        send(RAFT, "a");
        send(RAFT, "b");
        assertThat(done).containsExactly("dial 1 http://a:1");

        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);

        assertThat(done).containsExactly("dial 1 http://a:1", "introduce 1", "write 1 a", "write 1 b");
    }

    @Test
    void anotherMemberAtTheAddressGetsNoPayloadAndTheNextUrlIsTried() {
        links.resolve(PEER, List.of("http://a:1", "http://b:1"));
        send(RAFT, "a");

        links.onGreeting(last(), new Greeting(CLUSTER, 9), now);
        pass(1000);

        assertThat(done).containsExactly("dial 1 http://a:1", "introduce 1", "close 1", "dial 2 http://b:1");
    }

    @Test
    void aPeerThatDialsUsIsDialledWithoutAPause() {
        send(RAFT, "a");
        links.onEnded(last(), Connection.Ending.REFUSED, now);
        done.clear();

        assertThat(introduce(PEER)).isEqualTo(Admission.ADMITTED);
        send(RAFT, "b");

        assertThat(done).containsExactly("dial 2 http://a:1");
    }

    @Test
    void aSilentConnectionIsDialledAnewWithinTwoElectionTimeOuts() {
        connect(RAFT);

        while (dialled.size() == 1) {
            pass(100);
            send(RAFT, "beat");
            assertThat(now).isLessThanOrEqualTo(2 * TIMING.electionMillis());
        }
    }

    @Test
    void aLongerTimeOutKeepsASilentConnection() {
        links = new PeerLinks(
                new Greeting(CLUSTER, SELF), TIMING.withSilence(20_000), SizeLimits.ASSUMED, new Recorder());
        meet();
        connect(RAFT);
        pass(500);
        send(RAFT, "unanswered");

        pass(19_999);
        assertThat(dialled).hasSize(1);
        pass(1);
        assertThat(dialled).hasSize(2);
    }

    @Test
    void aSilentConnectionIsReplacedTogetherWithItsIdleSiblings() {
        connect(RAFT);
        connect(ENTRIES);
        pass(500);
        send(RAFT, "unanswered");
        pass(1000);
        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);
        send(ENTRIES, "waits");

        assertThat(done).endsWith("dial 3 http://a:1", "introduce 3", "close 1", "close 2", "dial 4 http://a:1");
    }

    @Test
    void aPeerThatOnlyPausedKeepsItsConnection() {
        Connection open = connect(RAFT);
        pass(500);
        send(RAFT, "a");
        pass(1500);
        send(RAFT, "b");

        links.onReceipt(open, now);
        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);
        send(RAFT, "c");

        assertThat(done)
                .containsExactly("ping 1", "write 1 a", "dial 2 http://a:1", "write 1 b", "close 2", "write 1 c");
    }

    @Test
    void anIdleConnectionIsPinged() {
        connect(ENTRIES);

        pass(TIMING.dialMillis());

        assertThat(done).containsExactly("ping 1");
    }

    @Test
    void aDialWithoutAnAnswerIsGivenUp() {
        send(RAFT, "a");

        pass(2 * TIMING.dialMillis());

        assertThat(done)
                .containsExactly(
                        "dial 1 http://a:1", "dial 2 http://a:1", "close 2", "dial 3 http://a:1", "close 1", "close 3");
        assertThat(dropped).as("nothing waits for longer than a dial").isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 1900, 2100, 4100, 5100, 9000, 20_000})
    void aLaneIsBackWithinTwoElectionTimeOutsAfterHandshakesWereSwallowed(int faultMillis) {
        while (now < faultMillis) {
            send(RAFT, "beat");
            pass(100);
        }
        int swallowed = dialled.size();
        while (dialled.size() == swallowed) {
            assertThat(now - faultMillis).isLessThanOrEqualTo(2 * TIMING.electionMillis());
            send(RAFT, "beat");
            pass(100);
        }

        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);
        send(RAFT, "through");

        assertThat(done).endsWith("write " + last().number() + " through");
        assertThat(done).filteredOn(line -> line.startsWith("close")).hasSize(swallowed);
    }

    @Test
    void aSlowHandshakeOutlivesTheDialsBesideIt() {
        send(RAFT, "a");
        Connection slow = last();
        pass(2000);
        links.onEnded(last(), LOST, now);
        pass(2500);
        done.clear();

        links.onGreeting(slow, new Greeting(CLUSTER, PEER), now);
        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);

        assertThat(done).containsExactly("introduce 1", "close 3", "write 1 a");
    }

    @Test
    void whatWaitsForAnAbsentPeerIsBoundedAndTheNewestIsKept() {
        send(RAFT, "first");
        links.onEnded(last(), LOST, now);
        for (int i = 0; i < 100_000; i++) {
            send(RAFT, "");
        }
        send(RAFT, "last");
        assertThat(dialled).as("it is not dialled for each payload").hasSize(1);

        pass(500);
        links.onGreeting(last(), new Greeting(CLUSTER, PEER), now);

        assertThat(100_002L - dropped).isLessThanOrEqualTo(PeerLinks.ABSENT_BYTES_MAX / Backlog.OVERHEAD_BYTES);
        assertThat(done).endsWith("write 2 last");
    }

    @Test
    void whatWaitsForASlowPeerIsBounded() {
        connect(ENTRIES);
        queued = SizeLimits.ASSUMED.queuedBytesMax();

        send(ENTRIES, "a");

        assertThat(done).isEmpty();
        assertThat(dropped).isEqualTo(1);
    }

    @Test
    void onlyItsOwnClusterAndIdAreAdmitted() {
        Greeting foreign = new Greeting(CLUSTER + 1, PEER);
        Greeting ours = new Greeting(CLUSTER, PEER);

        assertThat(links.onIntroduction(new Introduction(foreign, SELF, List.of()), now))
                .isEqualTo(Admission.OTHER_CLUSTER);
        assertThat(links.onIntroduction(new Introduction(ours, 9, List.of()), now))
                .isEqualTo(Admission.OTHER_MEMBER);
    }

    @Test
    void aStrangerThatWantsAnotherMemberCanBeSentTo() {
        Introduction misaddressed = new Introduction(new Greeting(CLUSTER, 3), 9, List.of("http://c:1"));
        assertThat(links.onIntroduction(misaddressed, now)).isEqualTo(Admission.MISADDRESSED_STRANGER);

        links.send(3, RAFT, CompositeBytes.of(Bytes.utf8("ping")), now);

        assertThat(dialled).extracting(Connection::url).containsExactly("http://c:1");
    }

    /** Two members that have removed each other would answer each other's answers for ever. */
    @Test
    void aRemovedMemberThatWantsAnotherMemberIsNoStranger() {
        links.resolve(PEER, List.of());

        assertThat(links.onIntroduction(new Introduction(new Greeting(CLUSTER, PEER), 9, List.of()), now))
                .isEqualTo(Admission.OTHER_MEMBER);
    }

    @Test
    void aMemberThatWantsAnotherMemberKeepsItsUrls() {
        List<String> known = links.urlsOf(PEER);

        links.onIntroduction(new Introduction(new Greeting(CLUSTER, PEER), 9, List.of("http://twin:1")), now);

        assertThat(links.urlsOf(PEER)).isNotEmpty().isEqualTo(known);
    }

    @Test
    void aRemovedMemberCanStillBeTold() {
        links.resolve(PEER, List.of());

        send(RAFT, "you are removed");

        assertThat(links.isRemoved(PEER)).isTrue();
        assertThat(done).containsExactly("dial 1 http://a:1");
    }

    @Test
    void aPeerThatMovedToHttpsIsNotDialledAtThePlainUrlThatItNamedBefore() {
        introduce(PEER, "http://a:1");
        links.resolve(PEER, List.of("https://a:1"));

        send(RAFT, "secret");
        links.onEnded(last(), Connection.Ending.LOST, now);
        pass(TIMING.tickMillis());

        assertThat(done).containsExactly("dial 1 https://a:1", "dial 2 https://a:1");
    }

    @Test
    void strangersAreAnsweredWhereTheySayAndTheEldestIsForgotten() {
        for (int i = 0; i <= PeerLinks.STRANGERS_MAX; i++) {
            introduce(100 + i, "http://s:" + (100 + i));
        }

        links.send(100, RAFT, CompositeBytes.of(Bytes.utf8("forgotten")), now);
        links.send(101, RAFT, CompositeBytes.of(Bytes.utf8("known")), now);
        send(RAFT, "a member");

        assertThat(done).containsExactly("dial 1 http://s:101", "dial 2 http://a:1");
        assertThat(dropped).isOne();
    }

    @Test
    void onlyTheEndOfTheOpenConnectionForHeartbeatsIsADisconnection() {
        Connection raft = connect(RAFT);
        links.onEnded(connect(Lane.BULK), Connection.Ending.LOST, now);
        assertThat(disconnected).isEmpty();

        links.onEnded(raft, Connection.Ending.LOST, now);
        links.onEnded(raft, Connection.Ending.LOST, now);

        assertThat(disconnected).containsExactly(PEER);
    }

    private final class Recorder implements Wire {
        @Override
        public void dial(Connection connection) {
            dialled.add(connection);
            done.add("dial " + connection.number() + " " + connection.url());
        }

        @Override
        public void introduce(Connection connection, Introduction introduction) {
            done.add("introduce " + connection.number());
        }

        @Override
        public void write(Connection connection, CompositeBytes payload, boolean withPing) {
            if (withPing) {
                ping(connection);
            }
            done.add("write " + connection.number() + " " + payload.joined().utf8());
        }

        @Override
        public void ping(Connection connection) {
            done.add("ping " + connection.number());
        }

        @Override
        public long queuedBytes(Connection connection) {
            return queued;
        }

        @Override
        public void close(Connection connection) {
            done.add("close " + connection.number());
        }

        @Override
        public void disconnected(long peer) {
            disconnected.add(peer);
        }

        @Override
        public void dropped(Drops.Reason reason, long peer, int payloads) {
            dropped += payloads;
        }
    }
}
