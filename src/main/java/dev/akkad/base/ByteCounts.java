package dev.akkad.base;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes in the units of the quota, as the verdict and the page show them. */
public final class ByteCounts {
    private static final List<String> UNITS = List.of("bytes", "KiB", "MiB", "GiB", "TiB");

    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?) ?([kmgt])(i?)b?");

    private ByteCounts() {}

    /** Expands a size suffix: {@code 2GB} uses powers of 1000, {@code 2GiB} powers of 1024. */
    public static String expanded(String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return value;
        }
        BigDecimal unit =
                BigDecimal.valueOf(size.group(3).isEmpty() ? 1000 : 1024).pow(" kmgt".indexOf(size.group(2)));
        return new BigDecimal(size.group(1)).multiply(unit).toBigInteger().toString();
    }

    public static String text(long bytes) {
        int unit = Math.min(UNITS.size() - 1, (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10);
        return String.format(
                Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", bytes / Math.pow(1024, unit), UNITS.get(unit));
    }
}
