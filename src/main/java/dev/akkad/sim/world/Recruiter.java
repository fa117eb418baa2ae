package dev.akkad.sim.world;

import dev.akkad.base.EnumNames;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Membership;
import dev.akkad.sim.options.Setting;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Requests membership changes and starts the members that were added. It acts on committed changes rather than on
 * responses, because a change can commit although its response is lost.
 */
public final class Recruiter {
    private static final int MEMBERS_MAX = 7;
    private static final int START_MILLIS_MAX = 2000;
    private static final long TIMEOUT_MILLIS = 3000;
    private static final long REPLICA_MILLIS = 300;
    private static final long NO_MEMBER = 0;

    private final World world;
    private final SplittableRandom random;
    private int names;
    private int urls;
    private int asked;
    private boolean isWaiting;
    private boolean stopped;

    Recruiter(World world) {
        this.world = world;
        this.random = world.options().stream("recruiter");
        this.names = world.options().count(Setting.MEMBERS);
        this.urls = names;
    }

    /** @param kind ADD or ADD_LEARNER */
    public void add(MemberChange.Kind kind) {
        if (membership().all().size() < MEMBERS_MAX + world.options().count(Setting.REPLICAS)) {
            urls++;
            ask(kind, NO_MEMBER, List.of("http://peer" + urls + ":2380"));
        }
    }

    /** Adds learners whenever there are fewer than {@link Setting#REPLICAS}. */
    public void keepReplicas() {
        int wanted = world.options().count(Setting.REPLICAS);
        if (wanted > 0 && !stopped) {
            if (membership().learners().size() < wanted) {
                add(MemberChange.Kind.ADD_LEARNER);
            }
            world.laterMillis(REPLICA_MILLIS, this::keepReplicas);
        }
    }

    /** Never promotes a permanently lost learner; no operator would. */
    public void promote() {
        List<Long> learners =
                membership().learners().stream().filter(id -> !world.isLost(id)).toList();
        if (!learners.isEmpty()) {
            ask(MemberChange.Kind.PROMOTE, anyOf(learners), List.of());
        }
    }

    /** Removes a permanently lost member if there is one, so that the remaining members keep a quorum. */
    void remove() {
        Membership members = membership();
        List<Long> lost = members.all().stream().filter(world::isLost).toList();
        if (!lost.isEmpty()) {
            ask(MemberChange.Kind.REMOVE, anyOf(lost), List.of());
        } else if (members.voters().size() > 1) {
            ask(MemberChange.Kind.REMOVE, anyOf(List.copyOf(members.all())), List.of());
        }
    }

    /** Stops new requests and retries. */
    public void stop() {
        stopped = true;
        isWaiting = false;
    }

    private Membership membership() {
        return world.consensus().membership();
    }

    private long anyOf(List<Long> ids) {
        return ids.get(random.nextInt(ids.size()));
    }

    /** One change at a time, as an operator would; an unanswered change may still commit later. */
    private void ask(MemberChange.Kind kind, long id, List<String> peerUrls) {
        if (isWaiting || stopped) {
            return;
        }
        isWaiting = true;
        int mine = ++asked;
        SimMember member = world.randomMember(random);
        world.tell(
                "change",
                member.name(),
                () -> EnumNames.of(kind) + " " + (id == 0 ? String.join(",", peerUrls) : world.nameOf(id)));
        world.tally().count("changes asked");
        world.clientNetwork()
                .ask(
                        member,
                        (node, reply) -> node.changeMembers(kind, id, peerUrls, reply),
                        outcome -> over(mine),
                        () -> over(mine),
                        () -> isWaiting && mine == asked);
        world.laterMillis(TIMEOUT_MILLIS, () -> over(mine));
    }

    private void over(int number) {
        if (number == asked) {
            isWaiting = false;
        }
    }

    /** Called for each committed change. */
    void committed(ConfigChange change) {
        switch (change.type()) {
            case ADD_VOTER, ADD_LEARNER -> {
                world.tally().count(change.type() == ConfigChange.Type.ADD_VOTER ? "voters added" : "learners added");
                world.later(0, () -> enlist(change.memberId()));
            }
            case PROMOTE -> world.tally().count("learners promoted");
            case REMOVE -> world.tally().count("members removed");
            case WITNESS -> world.tally().count("witnesses changed");
            case ALONE -> world.tally().count("takeovers");
            case REJOIN -> world.tally().count("members rejoined");
            case UPDATE, CONFIRM -> {}
        }
    }

    private void enlist(long id) {
        List<SimMember> places = world.members();
        names++;
        SimMember added = new SimMember(world, id, "m" + names, false);
        int place = 0;
        while (place < places.size() && !isFree(places.get(place))) {
            place++;
        }
        if (place == places.size()) {
            places.add(added);
        } else {
            places.set(place, added);
        }
        world.laterMillis(random.nextInt(START_MILLIS_MAX), added::start);
    }

    private boolean isFree(SimMember member) {
        return member.isGone() && !membership().contains(member.id());
    }
}
