package dev.akkad.server.config;

import dev.akkad.input.GoDuration;
import dev.akkad.input.GoText;
import dev.akkad.input.Secrets;
import dev.akkad.input.TypedPaths;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The values from the command line, environment or configuration file, each validated on its own. */
public final class FlagValues {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d{1,9})?) ?([kmgt])(i?)b?");

    private final SortedMap<String, String> values = new TreeMap<>();
    private final SortedMap<String, String> gates = new TreeMap<>();

    /** @throws IllegalArgumentException saying what is wrong with {@code value} */
    void set(Flag flag, String value) {
        values.put(flag.name(), flag.kind().checked(flag.name().endsWith("-bytes") ? bytes(value) : value));
        if (!flag.gate().isEmpty()) {
            gates.put(flag.gate(), value);
        }
    }

    /** Expands a size suffix: {@code 2GB} uses powers of 1000, {@code 2GiB} powers of 1024. */
    private static String bytes(String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return value;
        }
        BigDecimal unit =
                BigDecimal.valueOf(size.group(3).isEmpty() ? 1000 : 1024).pow(" kmgt".indexOf(size.group(2)));
        return new BigDecimal(size.group(1)).multiply(unit).toBigInteger().toString();
    }

    /** A comma-separated value, without blanks, empty items and duplicates. */
    List<String> list(String name) {
        return Arrays.stream(text(name).split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .distinct()
                .toList();
    }

    /** Null if it is empty. */
    @Nullable
    Path path(String name) {
        return text(name).isEmpty() ? null : TypedPaths.of(text(name));
    }

    /** Every implemented flag with its value, for the startup log; credentials are left out. */
    SortedMap<String, Object> shown() {
        SortedMap<String, Object> shown = new TreeMap<>();
        Flags.sections().stream()
                .flatMap(section -> section.flags().stream())
                .filter(flag -> flag.support() == Flag.Support.HONOURED && !Secrets.isSecret(flag.name()))
                .forEach(flag -> shown.put(
                        flag.name(),
                        switch (flag.kind()) {
                            case BOOL -> bool(flag.name());
                            case INT, UINT -> number(flag.name());
                            case URLS -> urls(flag.name());
                            case DURATION -> GoText.duration(duration(flag.name()));
                            case TEXT, CLUSTER_STATE -> Secrets.redact(text(flag.name()));
                        }));
        return shown;
    }

    boolean isSet(String name) {
        return values.containsKey(Flags.named(name).name());
    }

    /** Names of all flags that were set, sorted. */
    Iterable<String> names() {
        return values.keySet();
    }

    String text(String name) {
        return values.getOrDefault(name, Flags.named(name).fallback());
    }

    public boolean bool(String name) {
        return FlagKind.parseBool(text(name));
    }

    long number(String name) {
        return Long.parseLong(text(name));
    }

    Duration duration(String name) {
        return GoDuration.parse(text(name));
    }

    List<EtcdUrl> urls(String name) {
        return EtcdUrl.parseList(text(name));
    }

    /** {@code --feature-gates} and the old flags that became gates, as one list of assignments. */
    String gateAssignments() {
        StringBuilder assignments = new StringBuilder(text("feature-gates"));
        gates.forEach((gate, value) ->
                assignments.append(',').append(gate).append('=').append(value));
        return assignments.toString();
    }

    /** The value of a flag that was set; empty otherwise. */
    Optional<String> given(String name) {
        return Optional.ofNullable(values.get(name));
    }
}
