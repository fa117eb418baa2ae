package dev.akkad.member.peer;

import static dev.akkad.DecisionRecord.oneOf;
import static dev.akkad.member.DrawnMember.HISTORY;
import static dev.akkad.member.DrawnMember.OTHER_HISTORY;

import akka.actor.testkit.typed.javadsl.TestInbox;
import dev.akkad.DecisionRecord;
import dev.akkad.LoggedLines;
import dev.akkad.Quiet;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.Protocol;
import dev.akkad.member.DrawnMember;
import dev.akkad.member.consensus.state.LogTail;
import dev.akkad.member.health.meter.Drops;
import dev.akkad.member.peer.codec.Candidacy;
import dev.akkad.member.peer.codec.PeerMessage;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.runtime.protocol.GuardianCommand;
import dev.akkad.raft.Message;
import dev.akkad.raft.RoleName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What a member does about its peers' histories, with all effects, against the decisions of commit b57a0479. */
@ExtendWith(Quiet.class)
final class PeerDecisionsTest {
    @RegisterExtension
    final LoggedLines log = new LoggedLines(HistoryGuard.class);

    private final TestInbox<GuardianCommand> guardian = TestInbox.create();
    private int logged;

    @Test
    void messagesAreAdmittedAsRecorded() throws IOException {
        DecisionRecord.check("peers", 1000, random -> {
            DrawnMember member = new DrawnMember(random);
            HistoryGuard guard = new HistoryGuard(member.context, guardian.getRef());
            Lineage usual = member.announcement();
            List<String> outcomes = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                outcomes.add(receive(member, guard, random.nextInt(3) > 0 ? usual : member.announcement(), random));
                member.clock.pass(oneOf(random, 0, 0, 0, 1_000, 3_000));
                member.context.peerState().histories.expire(member.clock.monotonicMillis());
            }
            return outcomes;
        });
    }

    private String receive(DrawnMember member, HistoryGuard guard, Lineage theirs, SplittableRandom random) {
        Drops drops = member.context.env().meters().peers().drops;
        long otherHistories = drops.count(Drops.Reason.OTHER_HISTORY);
        long otherSnapshots = drops.count(Drops.Reason.OTHER_SNAPSHOT);
        long from = oneOf(random, 2, 3);
        boolean isAdmitted = random.nextInt(5) < 2
                ? guard.admitsPing(from, ping(theirs, random))
                : guard.admits(from, message(theirs, random));
        List<String> effects = new ArrayList<>(List.of(isAdmitted ? "admitted" : "refused"));
        PeerHistories histories = member.context.peerState().histories;
        addIf(drops.count(Drops.Reason.OTHER_HISTORY) > otherHistories, "other history", effects);
        addIf(drops.count(Drops.Reason.OTHER_SNAPSHOT) > otherSnapshots, "other snapshot", effects);
        addIf(!histories.mayAddress(from), "not addressed", effects);
        addIf(histories.isContested(member.clock.monotonicMillis()), "contested", effects);
        member.sent.forEach(message -> effects.add(message.getClass().getSimpleName()));
        member.sent.clear();
        guardian.getAllReceived().forEach(fatal -> effects.add(fatal.toString()));
        List<String> lines = log.all();
        effects.addAll(lines.subList(logged, lines.size()));
        logged = lines.size();
        return String.join(", ", effects).replace("member " + from, "the member");
    }

    private static void addIf(boolean holds, String effect, List<String> effects) {
        if (holds) {
            effects.add(effect);
        }
    }

    private static PeerMessage.RoundTrip ping(Lineage of, SplittableRandom random) {
        return new PeerMessage.RoundTrip(
                oneOf(random, 0, 5),
                random.nextBoolean(),
                Protocol.CURRENT.number(),
                of.snapshot(),
                0,
                0,
                false,
                false,
                Candidacy.NONE,
                of.id(),
                0);
    }

    private static PeerMessage message(Lineage of, SplittableRandom random) {
        return oneOf(
                random,
                new PeerMessage.RaftBatch(List.of(new Message.Heartbeat(1, 2, 1, 0, 0)), of.id()),
                new PeerMessage.RaftBatch(List.of(), of.id()),
                PeerMessage.HashAnswer.ofKeys(1, PeerMessage.HashState.values()[0], 1, 0, 0)
                        .from(of.id(), 0),
                new PeerMessage.KeepAliveResponse(1, 5, 0),
                new PeerMessage.AmIKnown(),
                new PeerMessage.YouAreKnown(true),
                new PeerMessage.YouAreKnown(false),
                new PeerMessage.YouAreRemoved());
    }

    @Test
    void aForcingIsObeyedAsRecorded() throws IOException {
        DecisionRecord.check("forcings", 600, random -> {
            DrawnMember member = new DrawnMember(random);
            ForcedRemoval removal = new ForcedRemoval(member.context);
            Lineage theirs = Lineage.FOUNDED
                    .named(oneOf(random, HISTORY, HISTORY, HISTORY, 0xcL), 500)
                    .forced(OTHER_HISTORY, oneOf(random, 0, 1, 3), oneOf(random, 1, 4), 600);
            member.context
                    .raftState()
                    .publishTail(new LogTail(RoleName.FOLLOWER, oneOf(random, 0, 5), 1, 0, new TreeMap<>()));
            List<String> outcomes = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                member.follow(oneOf(random, 0, 0, 0, 3));
                StringBuilder outcome = new StringBuilder("after the notice:");
                removal.onNotice(2, theirs, () -> outcome.append(" leaves"), reason -> outcome.append(" " + reason));
                outcomes.add(outcome.toString());
                member.clock.pass(oneOf(random, 999, 1_000, 30_000, 60_000));
            }
            return outcomes;
        });
    }
}
