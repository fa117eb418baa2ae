package dev.akkad.member.consensus.witness;

import dev.akkad.base.Checks;
import dev.akkad.machine.lineage.Lineage;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says whose a witness id is.
 *
 * @param history the id of the cluster's history
 * @param index the commit index when the witness id was drawn
 * @param founding the history that it comes from, if that is known to have been founded empty; otherwise 0
 */
public record Marker(long history, long index, long founding) {
    private static final Pattern TEXT =
            Pattern.compile("history (\\p{XDigit}{1,16})\nindex (\\d{1,18})\n(?:founding (\\p{XDigit}{1,16})\n)?");

    public static Marker of(Lineage lineage, long index) {
        List<Lineage> ancestry = lineage.ancestry();
        Lineage oldest = ancestry.get(ancestry.size() - 1);
        return new Marker(lineage.id(), index, oldest.kind() == Lineage.Kind.FOUNDED ? oldest.id() : 0);
    }

    /** Whether that history, or one of its ancestors, has written it. */
    public boolean isOf(Lineage lineage) {
        return lineage.ancestry().stream().anyMatch(known -> known.id() == history);
    }

    String encode() {
        return "history " + Long.toHexString(history) + "\nindex " + index + "\nfounding " + Long.toHexString(founding)
                + "\n";
    }

    /** Later releases may add lines. */
    static Marker decode(String text) {
        Matcher fields = TEXT.matcher(text);
        Checks.require(fields.lookingAt(), "a marker is damaged");
        return new Marker(
                Long.parseUnsignedLong(fields.group(1), 16),
                Long.parseLong(fields.group(2)),
                Long.parseUnsignedLong(Objects.requireNonNullElse(fields.group(3), "0"), 16));
    }
}
