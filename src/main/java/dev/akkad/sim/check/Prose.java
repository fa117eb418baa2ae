package dev.akkad.sim.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Lists as a finding's sentence has them. */
public final class Prose {
    private static final int ITEMS_MAX = 7;

    private Prose() {}

    /** Such as {@code a, b and c}, or {@code nothing}. A long list ends with the number of the rest. */
    public static String list(Collection<?> items) {
        List<String> words = new ArrayList<>(
                items.stream().limit(ITEMS_MAX).map(Object::toString).toList());
        if (items.size() > ITEMS_MAX) {
            words.add((items.size() - ITEMS_MAX) + " more");
        }
        if (words.isEmpty()) {
            return "nothing";
        }
        String last = words.remove(words.size() - 1);
        return words.isEmpty() ? last : String.join(", ", words) + " and " + last;
    }

    /** Such as {@code has b in place of a}. It leaves out what both have, which could hide the difference. */
    public static String difference(Collection<?> expected, Collection<?> found) {
        List<?> missing = without(expected, found);
        List<?> extra = without(found, expected);
        if (missing.isEmpty()) {
            return extra.isEmpty() ? "has them out of order, or one twice" : "also has " + list(extra);
        }
        return extra.isEmpty() ? "lacks " + list(missing) : "has " + list(extra) + " in place of " + list(missing);
    }

    private static List<?> without(Collection<?> items, Collection<?> others) {
        return items.stream().filter(item -> !others.contains(item)).toList();
    }
}
