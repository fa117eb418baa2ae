package dev.akkad.member.membership.join;

import static dev.akkad.DecisionRecord.oneOf;

import dev.akkad.DecisionRecord;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.belonging.JoinAnswer;
import dev.akkad.member.membership.belonging.JoinAnswer.Kind;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.belonging.JoinRequest.State;
import dev.akkad.member.membership.belonging.JoinRules;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.JoinSecret;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Both sides of a join, against the decisions of commit b57a0479. */
final class JoinDecisionsTest {
    private static final long HISTORY = 0xa;

    @Test
    void aJoinerFoundsOrJoinsAsRecorded() throws IOException {
        DecisionRecord.check("joiners", 600, random -> {
            State state = random.nextInt(4) > 0 ? State.MAY_FOUND : oneOf(random, State.values());
            Joiner joiner = new Joiner(new Pilot.Flags("c", 8, false, false, settings(random)), 7, state, 0);
            boolean isLate = random.nextInt(10) == 0;
            List<String> outcomes = new ArrayList<>();
            for (int i = 0; i < (isLate ? 24 : 5); i++) {
                joiner.veto(Optional.of("a backup").filter(veto -> random.nextInt(3) == 0));
                SortedMap<String, JoinAnswer> answers = new TreeMap<>();
                if (isLate) {
                    answers.put("a", JoinAnswer.of(Kind.WAS_NEW, 8, 0).by("a", 0));
                } else {
                    Stream.of("a", "b")
                            .filter(peer -> random.nextInt(4) > 0)
                            .forEach(peer -> answers.put(peer, answer(peer, random)));
                }
                outcomes.add(joiner.decide(answers).toString());
            }
            return outcomes;
        });
    }

    private static JoinAnswer answer(String peer, SplittableRandom random) {
        Kind kind = random.nextInt(4) > 0 ? oneOf(random, Kind.NEW, Kind.UNDECIDED) : oneOf(random, Kind.values());
        return JoinAnswer.of(kind, 8, 9).by(oneOf(random, peer, peer, peer, peer, "x"), oneOf(random, 0, 3, 3));
    }

    @Test
    void theLeaderAdmitsAsRecorded() throws IOException {
        DecisionRecord.check("admissions", 800, random -> {
            List<String> outcomes = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                DrawnLeader leader = new DrawnLeader(random);
                JoinRules rules = new JoinRules(settings(random), cluster(random), leader);
                JoinRules.Step step = leader.decide(rules, request(random), random.nextBoolean());
                outcomes.add(leader.effects + " " + step);
            }
            return outcomes;
        });
    }

    private static AutopilotSettings settings(SplittableRandom random) {
        return new AutopilotSettings(
                random.nextInt(4) > 0,
                0,
                Map.of("a", urls("a"), "b", urls("b"), "c", urls(oneOf(random, "c", "c", "y"))),
                Duration.ZERO,
                0,
                urls("c"),
                AutopilotSettings.GRACE,
                Optional.of(new JoinSecret("a secret")).filter(secret -> random.nextInt(4) == 0),
                random.nextInt(4) == 0);
    }

    private static JoinRules.Cluster cluster(SplittableRandom random) {
        List<MemberRecord> members = new ArrayList<>(List.of(new MemberRecord(1, "a", urls("a"), urls("a"), false)));
        if (random.nextInt(3) > 0) {
            String name = oneOf(random, "c", "c", "");
            members.add(
                    new MemberRecord(3, name, urls("c"), name.isEmpty() ? List.of() : urls("c"), random.nextBoolean()));
        }
        if (random.nextInt(4) == 0) {
            members.add(new MemberRecord(4, "d", urls("d"), urls("d"), true));
        }
        Lineage founded = Lineage.FOUNDED.named(HISTORY, 1);
        return new JoinRules.Cluster(
                oneOf(random, founded, founded, founded.forced(0xb, 5, 5, 2), Lineage.restored(0x51, 5, founded)),
                oneOf(random, OptionalLong.empty(), OptionalLong.of(3)),
                members,
                Set.of(9L),
                oneOf(random, Map.of(), Map.of(9L, urls("c")), Map.of(9L, urls("x"))),
                oneOf(random, List.of(), List.of(3L)),
                random.nextInt(4) == 0,
                random.nextInt(10) == 0,
                1,
                100);
    }

    private static JoinRequest request(SplittableRandom random) {
        JoinRequest.Disk disk = new JoinRequest.Disk(
                oneOf(random, State.values()),
                oneOf(random, 0L, 0L, HISTORY),
                oneOf(random, 99, 100, 100),
                random.nextInt(5) == 0);
        return new JoinRequest(
                oneOf(random, "c", "c", "c", "x"),
                urls(oneOf(random, "c", "c", "c", "x")),
                0,
                8,
                7,
                oneOf(random, 0, 3, 9),
                urls("a"),
                disk,
                "",
                null,
                "");
    }

    private static List<String> urls(String name) {
        return List.of("http://" + name + ":2380");
    }

    private static final class DrawnLeader implements JoinRules.Leader {
        private final List<String> effects = new ArrayList<>();
        private final boolean isHeard;
        private final Duration absence;
        private final Optional<Duration> presence;
        private final Optional<String> obstacle;

        DrawnLeader(SplittableRandom random) {
            isHeard = random.nextInt(4) == 0;
            absence = Duration.ofSeconds(oneOf(random, 0, 5, 60, 60));
            presence = Optional.of(Duration.ofSeconds(oneOf(random, 1, 10, 10))).filter(any -> random.nextInt(6) > 0);
            obstacle = Optional.of("an obstacle").filter(any -> random.nextInt(5) == 0);
        }

        @Override
        public boolean wasEverHeard(long member) {
            return isHeard;
        }

        @Override
        public boolean isAbsent(long member, Duration atLeast) {
            return absence.compareTo(atLeast) >= 0;
        }

        JoinRules.Step decide(JoinRules rules, JoinRequest request, boolean hasCredential) {
            JoinRules.Step step = rules.next(request, hasCredential);
            if (step instanceof JoinRules.Dial dial) {
                effects.add("dials");
                step = rules.afterDial(request, dial, presence);
            }
            if (step instanceof JoinRules.Vet vet) {
                effects.add("hashes");
                step = rules.afterVetting(request, vet, obstacle);
            }
            return step;
        }
    }
}
