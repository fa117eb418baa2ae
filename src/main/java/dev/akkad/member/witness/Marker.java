package dev.akkad.member.witness;

import dev.akkad.base.Checks;
import dev.akkad.lineage.Lineage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says whose a witness id is.
 *
 * @param history the id of the cluster's history
 * @param index the commit index when the witness id was drawn
 */
public record Marker(long history, long index) {
    private static final Pattern TEXT = Pattern.compile("history (\\p{XDigit}{1,16})\nindex (\\d{1,18})\n");

    /** Whether that history, or one of its ancestors, has written it. */
    public boolean isOf(Lineage lineage) {
        return lineage.ancestry().stream().anyMatch(known -> known.id() == history);
    }

    String encode() {
        return "history " + Long.toHexString(history) + "\nindex " + index + "\n";
    }

    /** Later releases may add lines. */
    static Marker decode(String text) {
        Matcher fields = TEXT.matcher(text);
        Checks.require(fields.lookingAt(), "a marker is damaged");
        return new Marker(Long.parseUnsignedLong(fields.group(1), 16), Long.parseLong(fields.group(2)));
    }
}
