package dev.akkad.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Protocol;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.consensus.state.RaftView;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.codec.Candidacy;
import dev.akkad.member.peer.codec.PeerCodec;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.member.runtime.protocol.RaftCommand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The codec thread stands still here, as it does while Jackson loads. */
final class PeerRouterTest {
    private static final PeerMessage RARE = new PeerMessage.ChangeRefused(1, EtcdError.STOPPED, 3);
    private static final PeerMessage FREQUENT = new PeerMessage.KeepAliveResponse(1, 5, 0);

    private final List<PeerMessage> sent = new ArrayList<>();
    private final List<Runnable> codecTasks = new ArrayList<>();
    private final MemberContext member = MemberContexts.of(1, sent);
    private final TestInbox<GuardianCommand> guardian = TestInbox.create();
    private final PeerRouter router = new PeerRouter(
            member,
            TestInbox.<RaftCommand>create().getRef(),
            guardian.getRef(),
            TestInbox.<PeerProbe.Command>create().getRef());

    @BeforeEach
    void holdTheCodecThread() {
        member.peerState().codecThread(codecTasks::add);
    }

    @BeforeEach
    void replayTheJournal() {
        member.peerState().histories.replayed(0);
    }

    @Test
    void aFrequentMessageIsSentWhileARareOneWaits() {
        member.peerState().send(2, RARE);
        member.peerState().send(2, FREQUENT);
        assertThat(sent).containsExactly(FREQUENT);

        codecTasks.forEach(Runnable::run);
        assertThat(sent).containsExactly(FREQUENT, RARE);
    }

    @Test
    void aFrequentMessageIsReceivedWhileARareOneWaits() {
        router.receive(2, PeerCodec.encode(RARE));
        router.receive(2, PeerCodec.encode(FREQUENT));
        assertThat(guardian.getAllReceived()).containsExactly(new GuardianCommand.FromPeer(2, FREQUENT));

        codecTasks.forEach(Runnable::run);
        assertThat(guardian.getAllReceived()).containsExactly(new GuardianCommand.FromPeer(2, RARE));
    }

    @Test
    void aDamagedFrequentMessageIsRefusedOnTheCodecThread() {
        Drops drops = member.env().meters().peers().drops;
        byte[] whole = PeerCodec.encode(FREQUENT).toByteArray();

        router.receive(2, Bytes.wrap(Arrays.copyOf(whole, whole.length - 1)));
        assertThat(drops.count(Drops.Reason.MALFORMED)).isZero();

        codecTasks.forEach(Runnable::run);
        assertThat(drops.count(Drops.Reason.MALFORMED)).isOne();
        assertThat(guardian.hasMessages()).isFalse();
    }

    /** A peer that was forced since its last ping has another history, and the ping that says so may be lost. */
    @Test
    void aRemovalIsBelievedOnlyAfterThePingThatBelongsToIt() {
        member.peerState().codecThread(Runnable::run);
        member.peerState().histories.stored(Lineage.of(7, 0), 1, 0);
        PeerMessage removal = new PeerMessage.YouAreRemoved();

        router.receive(2, echo(5));
        router.receive(2, PeerCodec.encode(removal));
        assertThat(guardian.hasMessages()).isFalse();

        router.receive(2, echo(0));
        router.receive(2, PeerCodec.encode(removal));
        assertThat(guardian.getAllReceived()).containsExactly(new GuardianCommand.FromPeer(2, removal));
    }

    @Test
    void aMisaddressedStrangerIsPingedOnlyWithAHistoryIdAndWithoutALeader() {
        member.peerState().codecThread(Runnable::run);
        router.misaddressed(2);
        assertThat(sent).isEmpty();

        member.peerState().histories.stored(Lineage.of(7, 0), 1, 0);
        router.misaddressed(2);
        assertThat(sent).singleElement().isInstanceOf(PeerMessage.RoundTrip.class);

        member.raftState().publishView(new RaftView(2, 3, 0, 0, 0, false));
        router.misaddressed(2);
        assertThat(sent).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "HEAP_ACCOUNT"})
    void aPeerBeforeTheLastReleaseIsNeitherHeardNorAnsweredUntilItIsUpgraded(Protocol old) {
        router.receive(2, ping(old));
        router.receive(2, PeerCodec.encode(FREQUENT));

        assertThat(sent).isEmpty();
        assertThat(guardian.hasMessages()).isFalse();
        assertThat(refusals()).isEqualTo(2);

        router.receive(2, ping(Protocol.OLDEST_PEER));
        router.receive(2, PeerCodec.encode(FREQUENT));

        assertThat(sent).singleElement().isInstanceOf(PeerMessage.RoundTrip.class);
        assertThat(guardian.getAllReceived()).containsExactly(new GuardianCommand.FromPeer(2, FREQUENT));
    }

    @Test
    void ofThePeersThatSendThroughArteryOnlyTheFirstReleaseIsReported() {
        OldPeers oldPeers = new OldPeers(member);

        oldPeers.onArteryPayload(2, ping(Protocol.OLDEST_PEER));
        oldPeers.onArteryPayload(2, Bytes.utf8("a part of a payload"));
        assertThat(refusals()).isZero();

        oldPeers.onArteryPayload(3, ping(Protocol.FIRST));
        assertThat(refusals()).isOne();
    }

    private long refusals() {
        return member.env().meters().peers().drops.count(Drops.Reason.OLD_RELEASE);
    }

    private static Bytes ping(Protocol protocol) {
        return PeerCodec.encode(
                new PeerMessage.RoundTrip(7, false, protocol.number(), 0, 0, 0, false, false, Candidacy.NONE, 0, 0));
    }

    private Bytes echo(long sentNanos) {
        return PeerCodec.encode(PeerProbe.roundTrip(member, sentNanos, true));
    }
}
