package dev.akkad.base;

import java.util.List;
import java.util.Locale;

/** Sizes in the units of the quota, as the verdict and the page show them. */
public final class ByteCounts {
    private static final List<String> UNITS = List.of("bytes", "KiB", "MiB", "GiB", "TiB");

    private ByteCounts() {}

    public static String text(long bytes) {
        int unit = Math.min(UNITS.size() - 1, (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10);
        return String.format(
                Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", bytes / Math.pow(1024, unit), UNITS.get(unit));
    }
}
