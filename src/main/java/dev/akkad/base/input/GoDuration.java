package dev.akkad.base.input;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses Go's durations: {@code 5s}, {@code 1h30m}, {@code 100ms}, {@code 1.5h}, {@code 0}.
 *
 * <p>Bounds: a signed 64-bit number of nanoseconds, about 292 years. {@link GoText#duration} formats them.
 */
public final class GoDuration {
    private static final Map<String, Long> NANOS_OF_UNIT = Map.of(
            "ns", 1L,
            "us", 1_000L,
            "µs", 1_000L,
            "μs", 1_000L,
            "ms", 1_000_000L,
            "s", 1_000_000_000L,
            "m", 60_000_000_000L,
            "h", 3_600_000_000_000L);
    private static final Pattern PART = Pattern.compile("([0-9]{1,99}+\\.?+[0-9]{0,99}+|\\.[0-9]{1,99}+)([^0-9.]*)");
    /** So few digits that even hours cannot overflow. */
    private static final Pattern SIMPLE = Pattern.compile("([0-9]{1,6})([^0-9.]+)");

    private GoDuration() {}

    /** @throws IllegalArgumentException with Go's text, such as {@code time: invalid duration "x"} */
    public static Duration parse(String text) {
        boolean negative = text.startsWith("-");
        String unsigned = negative || text.startsWith("+") ? text.substring(1) : text;
        if (unsigned.equals("0")) {
            return Duration.ZERO;
        }
        // Without BigDecimal, whose initialization takes 15 ms of akkadctl's start on Java 25.
        Matcher simple = SIMPLE.matcher(unsigned);
        if (!negative && simple.matches()) {
            return Duration.ofNanos(Long.parseLong(simple.group(1)) * unitOf(simple, text));
        }
        Matcher part = PART.matcher(unsigned);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (end < unsigned.length() && part.region(end, unsigned.length()).lookingAt()) {
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unitOf(part, text))));
            end = part.end();
        }
        if (end == 0 || end < unsigned.length() || nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new IllegalArgumentException("time: invalid duration \"" + text + "\"");
        }
        Duration result = Duration.ofNanos(nanos.longValue());
        return negative ? result.negated() : result;
    }

    private static long unitOf(Matcher part, String text) {
        long unit = NANOS_OF_UNIT.getOrDefault(part.group(2), 0L);
        if (unit == 0) {
            String what = part.group(2).isEmpty() ? "missing unit" : "unknown unit " + GoText.quote(part.group(2));
            throw new IllegalArgumentException("time: " + what + " in duration " + GoText.quote(text));
        }
        return unit;
    }
}
