package dev.akkad.sim.world;

import dev.akkad.raft.Membership;
import dev.akkad.sim.network.Network;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Records when each member was last disturbed (by a crash, disk fault, pause or actor failure) and each link last cut.
 * An undisturbed majority must serve, whatever happens to the other members.
 */
public final class Disturbances {
    private static final long POLL_MILLIS = 100;

    /**
     * A majority of voters with working links between them.
     *
     * @param sinceNanos when one of them, or a link between two of them, was last disturbed
     */
    record Majority(long sinceNanos, List<Long> members) {}

    private static final Majority NONE = new Majority(Long.MAX_VALUE, List.of());

    private final World world;
    private final Map<Long, Long> members = new HashMap<>();
    private final Map<Network.Link, Long> links = new HashMap<>();
    private final Map<Long, Long> cutFromLeader = new HashMap<>();
    private long changedNanos;
    private long electionDelayedNanos;

    Disturbances(World world) {
        this.world = world;
    }

    public void start() {
        world.members().stream().filter(member -> !member.isHealthy()).forEach(member -> disturbed(member.id()));
        world.network().broken().forEach(this::disturbed);
        if (world.consensus().isVoteSplit()) {
            electionDelayedNanos = now();
        }
        world.laterMillis(POLL_MILLIS, this::start);
    }

    private long now() {
        return world.loop().nowNanos();
    }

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

    /** When a member was last cut off from a leader. The others hold no election just for that member. */
    long cutFromLeaderNanos(long id) {
        return cutFromLeader.getOrDefault(id, 0L);
    }

    /** Old heartbeats of a leader that has resigned keep its followers from electing another. */
    void replayed(Network.Link link) {
        if (link.from() == world.consensus().newestLeader()
                && world.members().stream().noneMatch(member -> member.id() == link.from() && member.leads())) {
            electionDelayedNanos = now();
        }
    }

    /** When a split vote or an old heartbeat last put off the choice of a leader. */
    long electionDelayedNanos() {
        return electionDelayedNanos;
    }

    /** The membership has changed, or a member is permanently gone. */
    void membershipChanged() {
        changedNanos = now();
    }

    /** When any remaining member or any link was last disturbed. */
    long lastNanos() {
        Stream<Long> ofMembers = world.members().stream()
                .filter(member -> !member.isGone())
                .map(member -> members.getOrDefault(member.id(), 0L));
        return Stream.concat(ofMembers, links.values().stream()).reduce(changedNanos, Math::max);
    }

    /** The majority that has been undisturbed for longest. */
    Majority majority() {
        Membership membership = world.consensus().membership();
        return longest(List.copyOf(membership.voters()), 0, new ArrayList<>(), changedNanos, membership.quorum(), NONE);
    }

    /** Since when some majority that includes this voter is undisturbed; {@code Long.MAX_VALUE} if there is none. */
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

    /** Searches all majorities that extend {@code chosen}. */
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
