package dev.akkad.base.input;

import java.util.List;

/** "Did you mean" suggestions for mistyped words. */
public final class Suggestions {
    private static final int DISTANCE_MAX = 2;

    private Suggestions() {}

    /** The closest known word; empty if none is close. */
    public static String of(String word, List<String> known) {
        String best = "";
        int bestDistance = DISTANCE_MAX + 1;
        for (String candidate : known) {
            boolean isBeginning = word.length() > 1 && candidate.startsWith(word);
            if (word.length() > candidate.length() + DISTANCE_MAX) {
                continue;
            }
            int distance = isBeginning ? 1 : distance(word, candidate);
            // Almost anything is close to a short word, so the limit is lower for those.
            if (distance < bestDistance && distance < Math.max(2, candidate.length() - 1)) {
                best = candidate;
                bestDistance = distance;
            }
        }
        return best;
    }

    /** Edit distance, counting insertions, deletions, substitutions and swaps of neighbours. */
    public static int distance(String a, String b) {
        int[][] steps = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    steps[i][j] = i + j;
                    continue;
                }
                int replaced = steps[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                steps[i][j] = Math.min(replaced, Math.min(steps[i - 1][j], steps[i][j - 1]) + 1);
                boolean isSwapped =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                if (isSwapped) {
                    steps[i][j] = Math.min(steps[i][j], steps[i - 2][j - 2] + 1);
                }
            }
        }
        return steps[a.length()][b.length()];
    }
}
