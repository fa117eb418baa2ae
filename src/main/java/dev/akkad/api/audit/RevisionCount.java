package dev.akkad.api.audit;

import dev.akkad.machine.wire.pb.clientspb.AuditRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the revisions between two whose lines list every key. If all members together have all, none hides a change.
 */
final class RevisionCount {
    /** More would take longer to read than anybody waits. */
    private static final int SPAN_MAX = 1 << 24;

    private static final Pattern REVISION = Pattern.compile(",\"revision\":(\\d{1,18})");
    private static final Pattern WRITES = Pattern.compile(",\"writes-total\":(\\d{1,18})");

    private final long after;
    private final long before;
    private final BooleanSupplier isWanted;
    private final BitSet seen = new BitSet();

    RevisionCount(AuditRequest request, BooleanSupplier isWanted) {
        this.after = request.getCountAfter();
        this.before = Math.min(request.getCountBefore(), after + SPAN_MAX);
        this.isWanted = isWanted;
    }

    /** Reads the next older file. Returns whether an older one may have more. */
    boolean read(InputStream file) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(file, StandardCharsets.UTF_8));
        boolean hasEarlier = false;
        for (String line = lines.readLine(); line != null && isWanted.getAsBoolean(); line = lines.readLine()) {
            long revision = number(REVISION, line);
            hasEarlier |= revision > 0 && revision < after;
            if (revision > after
                    && revision < before
                    && line.endsWith("}")
                    && number(WRITES, line) <= RequestFields.LISTED_MAX
                    && !line.contains(",\"action\":")) {
                seen.set((int) (revision - after));
            }
        }
        return !hasEarlier && isWanted.getAsBoolean();
    }

    private static long number(Pattern field, String line) {
        Matcher found = field.matcher(line);
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    /** Bit n stands for the revision n after the first of the two. */
    byte[] bits() {
        return seen.toByteArray();
    }
}
