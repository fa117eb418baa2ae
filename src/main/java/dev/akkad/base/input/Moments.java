package dev.akkad.base.input;

import dev.akkad.base.Checks;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads a moment as people type it. One that could mean two is refused. */
public final class Moments {
    private static final String EXAMPLES = "2027-01-05T10:41:00Z, 2027-01-05 10:41 +01:00, 10:41 UTC or 15m ago";

    /** Go and {@code date} print a zone's abbreviation after its offset. */
    private static final Pattern CLOCK = Pattern.compile("(?i)(?:(?<date>\\d{4}-\\d\\d-\\d\\d)[T ] *)?"
            + "(?<time>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?) *"
            + "(?:(?:UTC|GMT)?(?<offset>[+-]\\d\\d?(?::?\\d\\d)?)(?: +[A-Z]{2,5})?|(?<zone>[A-Z][\\w/+-]*))?");

    /** As in the names of a backup's objects, which may be pasted whole. */
    private static final Pattern STAMP =
            Pattern.compile("(?:.*-)?(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d(?:\\.\\d+)?)Z(?:\\.db\\.gz)?");

    private static final Pattern AGO = Pattern.compile("(?i)((?:\\d{1,6} *[a-z]+ *)+?) ago");
    private static final Pattern PART = Pattern.compile("(?i)(\\d+) *([a-z]+)");

    private Moments() {}

    /** @throws IllegalArgumentException with the reason */
    public static Instant parse(String typed, Instant now) {
        String text = STAMP.matcher(typed.strip()).matches()
                ? STAMP.matcher(typed.strip()).replaceFirst("$1-$2-$3T$4:$5:$6Z")
                : typed.strip();
        Matcher ago = AGO.matcher(text);
        Matcher clock = CLOCK.matcher(text);
        try {
            if (ago.matches()) {
                return now.minus(PART.matcher(ago.group(1))
                        .results()
                        .map(part -> unit(part.group(2)).multipliedBy(Long.parseLong(part.group(1))))
                        .reduce(Duration.ZERO, Duration::plus));
            }
            Checks.require(!text.matches("\\d{4}-\\d\\d-\\d\\d"), "it has no time of day and no zone");
            Checks.require(clock.matches(), "expected a time such as %s", EXAMPLES);
            return ofClock(clock, now);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("there is no such date, time or zone", e);
        }
    }

    private static Duration unit(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
            case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
            case "h", "hour", "hours" -> Duration.ofHours(1);
            case "d", "day", "days" -> Duration.ofDays(1);
            default -> throw new IllegalArgumentException("its unit must be s, m, h or d");
        };
    }

    private static Instant ofClock(Matcher clock, Instant now) {
        ZoneId zone = zone(clock.group("offset"), clock.group("zone"));
        boolean isToday = clock.group("date") == null;
        LocalDate date = isToday ? LocalDate.ofInstant(now, zone) : LocalDate.parse(clock.group("date"));
        LocalDateTime local = date.atTime(
                LocalTime.parse(clock.group("time").replace(',', '.').replaceFirst("^\\d:", "0$0")));
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(local);
        Checks.require(offsets.size() == 1, "the clocks of %s changed at that time; give an offset instead", zone);
        Instant moment = local.toInstant(offsets.get(0));
        Checks.require(
                !isToday || !moment.isAfter(now),
                "that is later today; if you mean yesterday, add %s",
                date.minusDays(1));
        return moment;
    }

    private static ZoneId zone(@Nullable String offset, @Nullable String name) {
        if (offset != null) {
            return ZoneOffset.of(offset.replaceFirst("^([+-])(\\d)(?=:|$)", "$10$2"));
        }
        if (name == null) {
            throw new IllegalArgumentException(
                    "it has no zone; add UTC, an offset such as +01:00, or a place such as Europe/Berlin");
        }
        if (name.matches("(?i)Z|UTC|GMT")) {
            return ZoneOffset.UTC;
        }
        Checks.require(
                name.contains("/"),
                "abbreviations such as %s stand for several zones; give an offset such as +01:00",
                name);
        return ZoneId.of(name);
    }
}
