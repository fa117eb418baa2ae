package dev.akkad.embed;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Prints how long embedded clusters take to start in a new JVM. */
public final class StartTimes {
    private static final int STARTS = 20;

    private StartTimes() {}

    public static void main(String[] arguments) {
        System.out.printf("Java %d%n", Runtime.version().feature());
        long begin = System.nanoTime();
        try (AkkadCluster first = AkkadCluster.start()) {
            System.out.printf("first start of the JVM   %5d ms%n", millisSince(begin));
            first.reset();
        }
        for (int members : List.of(1, 3)) {
            List<Long> starts = new ArrayList<>();
            List<Long> resets = new ArrayList<>();
            List<Long> closes = new ArrayList<>();
            for (int i = 0; i < STARTS; i++) {
                begin = System.nanoTime();
                AkkadCluster cluster = AkkadCluster.start(members);
                starts.add(millisSince(begin));
                begin = System.nanoTime();
                cluster.reset();
                resets.add(millisSince(begin));
                begin = System.nanoTime();
                cluster.close();
                closes.add(millisSince(begin));
            }
            System.out.printf(
                    "start of %d, warm         %5d ms; reset %d ms, close %d ms%n",
                    members, warm(starts), warm(resets), warm(closes));
        }
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /** The median of the second half. */
    private static long warm(List<Long> all) {
        return all.stream().skip(STARTS / 2).sorted().toList().get(STARTS / 4);
    }
}
