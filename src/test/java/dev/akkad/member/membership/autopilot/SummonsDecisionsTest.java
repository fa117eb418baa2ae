package dev.akkad.member.membership.autopilot;

import static dev.akkad.DecisionRecord.oneOf;
import static dev.akkad.member.DrawnMember.HISTORY;
import static dev.akkad.member.DrawnMember.OTHER_HISTORY;
import static dev.akkad.member.DrawnMember.SELF;

import dev.akkad.DecisionRecord;
import dev.akkad.api.FakeMember;
import dev.akkad.member.DrawnMember;
import dev.akkad.member.membership.belonging.Summons;
import dev.akkad.member.runtime.MemberContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Who is summoned and who obeys, against the decisions of commit b57a0479. */
final class SummonsDecisionsTest {
    @AutoClose
    private final FakeMember calls = new FakeMember();

    @Test
    void summonsesAreSentAndObeyedAsRecorded() throws IOException {
        DecisionRecord.check("summonses", 2000, random -> {
            DrawnMember member = new DrawnMember(random);
            MemberContext of = member.context;
            Summonses summonses =
                    new Summonses(new RuleContext(of.env(), of.raftState(), of.machineState(), of.peerState(), calls));
            List<String> outcomes = new ArrayList<>(List.of(send(member, summonses, random)));
            for (int i = 0; i < 8; i++) {
                outcomes.add(receive(member, summonses, random));
                member.clock.pass(oneOf(random, 0, 100_000));
            }
            return outcomes;
        });
    }

    private static String send(DrawnMember member, Summonses summonses, SplittableRandom random) {
        member.follow(oneOf(random, 1, 2, 2));
        for (long peer = 1; peer <= 4; peer++) {
            if (random.nextInt(3) > 0) {
                member.context.peerState().histories.told(peer, member.announcement(), 0);
            }
        }
        StringBuilder outcome = new StringBuilder("summons:");
        summonses.connect((request, reply) -> {
            outcome.append(" " + request.summons().memberId() + " at " + request.to());
            reply.accept(Optional.empty());
        });
        summonses.send();
        return outcome.toString();
    }

    private static String receive(DrawnMember member, Summonses summonses, SplittableRandom random) {
        Summons summons = new Summons(
                oneOf(random, SELF, SELF, SELF, 2L),
                oneOf(random, HISTORY, OTHER_HISTORY, OTHER_HISTORY),
                oneOf(random, 0, 500, 950_000),
                oneOf(random, 0, 100_000, 2_000_000),
                Map.of("m2", List.of("http://m2:2380")));
        StringBuilder outcome = new StringBuilder("obeys:");
        summonses.obey(member.dismissed(), supersession -> outcome.append(" " + supersession));
        summonses.receive(summons, oneOf(random, "", DrawnMember.SECRET.sign(summons.claim())), random.nextInt(4) == 0);
        return outcome.toString();
    }
}
