package dev.akkad.it.rude;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The cluster and the clients of one seed. The seed decides what is done, and the machine how it interleaves.
 *
 * @param isAtLeader whether the clients call the leader or a follower
 * @param isNearlyFull whether the data are near their limit
 */
record Draw(
        long seed,
        int heapMebibytes,
        int members,
        boolean isAtLeader,
        Majority majority,
        boolean isNearlyFull,
        List<Behaviour> behaviours) {
    enum Majority {
        KEPT,
        /** It returns when the clients have sent everything, so their calls go on all at once. */
        LOST_WHILE_THEY_SEND,
        /** It returns when the member has refused all calls that need it. */
        LOST_UNTIL_THEY_FAIL
    }

    static Draw of(long seed) {
        Dice dice = new Dice(new SplittableRandom(seed));
        int heap = dice.oneOf(64, 64, 64, 96, 128, 256);
        int members = dice.oneOf(1, 1, 1, 3, 3);
        Majority majority = members == 1 ? Majority.KEPT : Majority.values()[dice.oneOf(0, 1, 2)];
        boolean isAtLeader = members == 1 || dice.toss();
        boolean isNearlyFull = heap <= 128 && dice.oneOf(0, 0, 1) == 1;
        List<Behaviour> left = new ArrayList<>(all(dice.split(), heap, members));
        List<Behaviour> drawn = new ArrayList<>();
        // Seeds in a row take the behaviours in turn, so that a short run has them all.
        drawn.add(left.remove(Math.floorMod(seed, left.size())));
        if (majority != Majority.KEPT && left.get(0) instanceof Bursts.WaitingCalls) {
            drawn.add(left.remove(0));
        }
        for (int count = dice.oneOf(3, 4, 5); drawn.size() < count; ) {
            drawn.add(left.remove(dice.random().nextInt(left.size())));
        }
        return new Draw(seed, heap, members, isAtLeader, majority, isNearlyFull, List.copyOf(drawn));
    }

    /** The first is part of each draw that loses its majority. Leaks grow with the heap, so that they can fill it. */
    private static List<Behaviour> all(Dice dice, int heap, int members) {
        int leaked = Math.min(heap, 128) * 100;
        return List.of(
                new Bursts.WaitingCalls(dice.oneOf(5000, 20_000), dice.connections()),
                new Bursts.FanOut(dice.oneOf(2000, 5000), dice.oneOf(2000, 5000)),
                new Bursts.Writes(dice.oneOf(3000, 10_000), dice.oneOf(10, 3000), dice.connections()),
                new Bursts.Writes(dice.oneOf(40, 120), dice.oneOf(200_000, 1_000_000), dice.connections()),
                new Bursts.Lists(dice.oneOf(50, 150), dice.toss()),
                new Bursts.Logins(dice.oneOf(500, 2000), dice.connections()),
                new Stalls.StalledLists(dice.oneOf(50, 500), dice.connections()),
                new Stalls.StalledWatches(dice.oneOf(50, 500), dice.connections()),
                new Stalls.StalledDownloads(5, members == 1 && heap == 64 ? 400 : 50),
                new Leaks.Connections(dice.oneOf(1000, 4000)),
                new Leaks.WatchStreams(leaked, dice.oneOf(0, 1), dice.connections()),
                dice.toss() ? new Leaks.WatchStreams(1, leaked * 5, 1) : new Leaks.WatchStreams(50, leaked / 10, 4),
                new Leaks.KeepAliveStreams(leaked * dice.oneOf(1, 2), dice.connections()),
                new Leaks.EmptyCalls(leaked * dice.oneOf(1, 3), dice.connections()),
                dice.toss()
                        ? new Leaks.PartialRequests(20, leaked / 10, 3000)
                        : new Leaks.PartialRequests(20, heap / 2, 100_000),
                new Leaks.Observers(leaked, dice.connections()),
                new Leaks.Lockers(leaked / 2, dice.connections()),
                new Leaks.DeadHalfClosed(leaked, dice.connections()),
                new Leaks.LiveHalfClosed(dice.oneOf(100, leaked), dice.connections()));
    }

    /** The same cluster with only those behaviours whose names match, to find which of them cause a failure. */
    Draw only(String pattern) {
        List<Behaviour> kept = behaviours.stream()
                .filter(behaviour -> behaviour.getClass().getSimpleName().matches(pattern))
                .toList();
        return new Draw(seed, heapMebibytes, members, isAtLeader, majority, isNearlyFull, kept);
    }

    boolean hasLogins() {
        return behaviours.stream().anyMatch(Bursts.Logins.class::isInstance);
    }

    private record Dice(SplittableRandom random) {
        int oneOf(int... choices) {
            return choices[random.nextInt(choices.length)];
        }

        boolean toss() {
            return random.nextBoolean();
        }

        int connections() {
            return oneOf(1, 4, 40);
        }

        Dice split() {
            return new Dice(random.split());
        }
    }
}
