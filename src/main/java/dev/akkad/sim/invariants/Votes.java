package dev.akkad.sim.invariants;

import dev.akkad.sim.check.Prose;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Who has voted for whom. Only a vote on its voter's disk counts; those that a candidate received explain the rest. */
final class Votes {
    private record Vote(long voter, long candidate) {}

    /** For each term, its votes in the order in which they became known, and whether each is on disk. */
    private final Map<Long, Map<Vote, Boolean>> terms = new HashMap<>();

    private final LongFunction<String> names;

    Votes(LongFunction<String> names) {
        this.names = names;
    }

    /** Returns whether that is news. */
    boolean add(long term, long voter, long candidate, boolean isOnDisk) {
        Map<Vote, Boolean> votes = terms.computeIfAbsent(term, first -> new LinkedHashMap<>());
        Vote vote = new Vote(voter, candidate);
        Boolean known = votes.get(vote);
        votes.merge(vote, isOnDisk, Boolean::logicalOr);
        return known == null || isOnDisk && !known;
    }

    /** The members that have their vote for this candidate on disk. */
    List<Long> onDisk(long term, long candidate) {
        return voters(term, candidate, true);
    }

    private List<Long> voters(long term, long candidate, boolean isOnDisk) {
        return terms.getOrDefault(term, Map.of()).entrySet().stream()
                .filter(vote -> vote.getKey().candidate() == candidate && vote.getValue() == isOnDisk)
                .map(vote -> vote.getKey().voter())
                .sorted()
                .toList();
    }

    boolean hasVotedForAnother(long voter) {
        return terms.values().stream()
                .flatMap(votes -> votes.entrySet().stream())
                .anyMatch(vote -> vote.getValue()
                        && vote.getKey().voter() == voter
                        && vote.getKey().candidate() != voter);
    }

    /** A sentence for each vote that the leader has received and that is not on its voter's disk. */
    String irregularities(long term, long leader) {
        return voters(term, leader, false).stream()
                .map(voter -> " " + irregularity(term, voter))
                .collect(Collectors.joining());
    }

    private String irregularity(long term, long voter) {
        List<String> choices = terms.getOrDefault(term, Map.of()).keySet().stream()
                .filter(vote -> vote.voter() == voter)
                .map(vote -> "for " + (vote.candidate() == voter ? "itself" : names.apply(vote.candidate())))
                .toList();
        if (choices.size() == 1) {
            return names.apply(voter) + " sent a vote that is not on its disk.";
        }
        String times = choices.size() == 2 ? "twice" : choices.size() + " times";
        return "%s voted %s: %s.".formatted(names.apply(voter), times, Prose.list(choices));
    }
}
