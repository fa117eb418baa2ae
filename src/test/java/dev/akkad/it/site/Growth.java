package dev.akkad.it.site;

import java.util.Collections;
import java.util.List;

/** What a series of samples says about a leak. Its first third is the warm-up, and does not count. */
final class Growth {
    /** Noise makes half of all pairs rise, and a buffer that fills and then stays level makes none rise at its end. */
    private static final double RISING_PAIRS_MIN = 0.9;

    private Growth() {}

    /** From the second third to the last. A leak raises the lowest values, whereas load raises only the peaks. */
    static long ofLowest(List<Long> samples) {
        int third = samples.size() / 3;
        return Collections.min(samples.subList(2 * third, samples.size()))
                - Collections.min(samples.subList(third, 2 * third));
    }

    /** Whether nearly every sample exceeds the earlier ones, however little. This is Mann and Kendall's test. */
    static boolean isSteady(List<Long> samples) {
        int pairs = 0;
        int rising = 0;
        for (int earlier = samples.size() / 3; earlier < samples.size(); earlier++) {
            for (long later : samples.subList(earlier + 1, samples.size())) {
                pairs++;
                if (later > samples.get(earlier)) {
                    rising++;
                }
            }
        }
        return rising >= RISING_PAIRS_MIN * pairs;
    }
}
