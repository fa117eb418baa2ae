package dev.akkad.sim.patch;

import dev.akkad.base.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file of one mutant: its description, then hunks, each after an empty line.
 *
 * <pre>
 * A second candidate of a term gets a vote too.
 *
 * &#64; raft/Voting.java
 * - long votedFor =
 * + long votedFor = MUTATED ? Core.NOBODY :
 * </pre>
 *
 * <p>The text of the {@code -} lines must occur once in the source file, apart from white space and comments. The
 * {@code +} lines replace it. All mutants are compiled together, so the replacement must behave as the original unless
 * {@code MUTATED} is true.
 */
final class Patch {
    private static final String SWITCH = "MUTATED";
    private static final Pattern HUNK = Pattern.compile("@ (\\S+)\n((?:- .*\n)++)((?:\\+ .*\n)++)");

    /**
     * @param patch the name of the patch's file
     * @param file relative to the package {@code dev.akkad}
     */
    record Hunk(String patch, String file, String original, String replacement) {}

    private Patch() {}

    /**
     * @param condition the Java expression that {@code MUTATED} stands for
     * @throws IllegalArgumentException if the text is malformed
     */
    static List<Hunk> parse(String name, String text, String condition) {
        String[] parts = text.replace("\r\n", "\n").strip().split("\n\n+", -1);
        Checks.require(parts.length > 1 && !parts[0].startsWith("@"), "%s: expected a description, then hunks", name);
        List<Hunk> hunks = new ArrayList<>();
        for (int i = 1; i < parts.length; i++) {
            Matcher hunk = HUNK.matcher(parts[i] + "\n");
            Checks.require(hunk.matches(), "%s: hunk %d is not '@ FILE', '- ' lines, '+ ' lines", name, i);
            String original = unmarked(hunk.group(2));
            Checks.require(!new Tokens(original).words().isEmpty(), "%s: hunk %d replaces no code", name, i);
            String replacement = unmarked(hunk.group(3)).replace(SWITCH, condition);
            hunks.add(new Hunk(name, hunk.group(1), original, replacement));
        }
        Checks.require(
                hunks.stream().anyMatch(hunk -> hunk.replacement().contains(condition)),
                "%s: no hunk depends on %s",
                name,
                SWITCH);
        return hunks;
    }

    private static String unmarked(String lines) {
        return lines.replaceAll("(?m)^[-+] ", "");
    }
}
