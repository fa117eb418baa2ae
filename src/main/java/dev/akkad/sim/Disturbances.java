package dev.akkad.sim;

import dev.akkad.raft.Membership;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Who was disturbed, and when last: members by crashes, disks, pauses and deaths of actors, links by cuts. A majority
 * that has been left alone must serve, whatever happens to the others.
 */
final class Disturbances {
    private static final long LOOK_MILLIS = 100;

    /**
     * Members that hear each other and make a majority.
     *
     * @param sinceNanos since when nothing has happened to any of them, nor to a link between two
     */
    record Majority(long sinceNanos, List<Long> members) {}

    private static final Majority NONE = new Majority(Long.MAX_VALUE, List.of());

    private final World world;
    private final Map<Long, Long> members = new HashMap<>();
    private final Map<Network.Link, Long> links = new HashMap<>();
    private final Map<Long, Long> cutFromLeader = new HashMap<>();
    private long changedNanos;

    Disturbances(World world) {
        this.world = world;
    }

    void start() {
        world.members().stream().filter(member -> !member.isWell()).forEach(member -> disturbed(member.id()));
        world.network().broken().forEach(this::disturbed);
        world.laterMillis(LOOK_MILLIS, this::start);
    }

    private long now() {
        return world.loop().nowNanos();
    }

    /** Something has just happened to a member. */
    void disturbed(long id) {
        members.put(id, now());
    }

    void disturbed(Network.Link link) {
        links.put(link, now());
        for (SimMember member : world.members()) {
            if (member.leads() && (member.id() == link.from() || member.id() == link.to())) {
                cutFromLeader.put(member.id() == link.from() ? link.to() : link.from(), now());
            }
        }
    }

    /** When a member last had no link to a leader. While the others have one, they elect nobody for its sake. */
    long cutFromLeaderNanos(long id) {
        return cutFromLeader.getOrDefault(id, 0L);
    }

    /** Others count from now on, or somebody is gone for good. */
    void membershipChanged() {
        changedNanos = now();
    }

    /** When something last happened to anybody who still takes part, or to any link. */
    long lastNanos() {
        Stream<Long> ofMembers = world.members().stream()
                .filter(member -> !member.isGone())
                .map(member -> members.getOrDefault(member.id(), 0L));
        return Stream.concat(ofMembers, links.values().stream()).reduce(changedNanos, Math::max);
    }

    /** The majority that has been left alone for the longest time. */
    Majority majority() {
        Membership membership = world.consensus().membership();
        return longest(List.copyOf(membership.voters()), 0, new ArrayList<>(), changedNanos, membership.quorum(), NONE);
    }

    /** Since when nothing has happened to a voter and those of a majority with it; never is far in the future. */
    long majoritySinceNanos(long id) {
        Membership membership = world.consensus().membership();
        if (!membership.isVoter(id)) {
            return NONE.sinceNanos();
        }
        List<Long> others =
                membership.voters().stream().filter(other -> other != id).toList();
        long since = Math.max(changedNanos, members.getOrDefault(id, 0L));
        return longest(others, 0, new ArrayList<>(List.of(id)), since, membership.quorum(), NONE)
                .sinceNanos();
    }

    /** Tries each choice of voters that begins with those chosen. */
    private Majority longest(
            List<Long> voters, int place, List<Long> chosen, long sinceNanos, int quorum, Majority best) {
        if (sinceNanos >= best.sinceNanos() || chosen.size() + voters.size() - place < quorum) {
            return best;
        }
        if (chosen.size() == quorum) {
            return new Majority(sinceNanos, List.copyOf(chosen));
        }
        long next = voters.get(place);
        long since = Math.max(sinceNanos, members.getOrDefault(next, 0L));
        for (long other : chosen) {
            since = Math.max(since, links.getOrDefault(new Network.Link(next, other), 0L));
            since = Math.max(since, links.getOrDefault(new Network.Link(other, next), 0L));
        }
        chosen.add(next);
        Majority with = longest(voters, place + 1, chosen, since, quorum, best);
        chosen.remove(chosen.size() - 1);
        return longest(voters, place + 1, chosen, sinceNanos, quorum, with);
    }
}
