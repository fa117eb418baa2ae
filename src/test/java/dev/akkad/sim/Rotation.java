package dev.akkad.sim;

import dev.akkad.Tier;
import dev.akkad.member.Build;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Samples costly cases for the default tier, so that over several commits each gets its turn. */
final class Rotation {
    private Rotation() {}

    /**
     * Returns {@code inCheck} of the cases in {@link Tier#CHECK}, and prints them; all cases in every other tier. The
     * seed is the build's version, which names the commit in a git checkout and is constant outside one.
     */
    static <T> List<T> choose(int inCheck, List<T> all) {
        if (Tier.current() != Tier.CHECK) {
            return all;
        }
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(Build.VERSION.hashCode()));
        List<T> chosen = shuffled.subList(0, inCheck);
        System.out.printf("%d of %d, chosen by the version %s: %s%n", inCheck, all.size(), Build.VERSION, chosen);
        return chosen;
    }
}
