package dev.akkad.server.flags;

import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.GoText;
import dev.akkad.base.input.Secrets;
import dev.akkad.base.input.SizeSuffixes;
import dev.akkad.base.input.TypedPaths;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values from the command line, environment or configuration file, each validated on its own. */
public final class FlagValues {
    /** An upper bound, so that adding a clock reading or jitter in nanoseconds cannot overflow. */
    private static final Duration DURATION_MAX = Duration.ofDays(36_500);

    private final SortedMap<String, String> values = new TreeMap<>();
    private final SortedMap<String, String> gates = new TreeMap<>();

    /** @throws IllegalArgumentException saying what is wrong with {@code value} */
    void set(Flag flag, String value) {
        values.put(flag.name(), flag.kind().checked(expanded(flag, value)));
        if (!flag.gate().isEmpty()) {
            gates.put(flag.gate(), value);
        }
    }

    void unset(String name) {
        values.remove(name);
    }

    /** As in etcd, an empty list of URLs means the default, and repeated feature gates add up. */
    private String expanded(Flag flag, String value) {
        if (flag.kind() == FlagKind.URLS && value.isBlank()) {
            return flag.fallback();
        }
        if ((flag.name().equals("feature-gates") || flag.name().equals("audit-skip-prefix")) && isSet(flag.name())) {
            return text(flag.name()) + "," + value;
        }
        return flag.name().endsWith("-bytes") ? SizeSuffixes.expanded(value) : value;
    }

    /** A comma-separated value, without blanks, empty items and duplicates. */
    public List<String> list(String name) {
        return Arrays.stream(text(name).split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .distinct()
                .toList();
    }

    /** Null if it is empty. */
    public @Nullable Path path(String name) {
        return text(name).isEmpty() ? null : TypedPaths.of(text(name));
    }

    /** Every implemented flag with its value, for the startup log; credentials are left out. */
    public SortedMap<String, Object> shown() {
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
        given(Flags.CONFIG_FILE).ifPresent(file -> shown.put(Flags.CONFIG_FILE, file));
        return shown;
    }

    public boolean isSet(String name) {
        return values.containsKey(Flags.named(name).name());
    }

    /** Whether the flag has its default value, in any spelling. */
    public boolean isDefault(String name) {
        Flag flag = Flags.named(name);
        return switch (flag.kind()) {
            case BOOL -> bool(name) == FlagKind.parseBool(flag.fallback());
            case DURATION -> duration(name).equals(GoDuration.parse(flag.fallback()));
            case TEXT, INT, UINT, URLS, CLUSTER_STATE -> text(name).equals(flag.fallback());
        };
    }

    /** Names of all flags that were set, sorted. */
    public Set<String> names() {
        return values.keySet();
    }

    public String text(String name) {
        return values.getOrDefault(name, Flags.named(name).fallback());
    }

    public boolean bool(String name) {
        return FlagKind.parseBool(text(name));
    }

    public long number(String name) {
        return Long.parseLong(text(name));
    }

    /** Lowered to what an {@code int} holds. */
    public int count(String name) {
        return (int) Math.min(number(name), Integer.MAX_VALUE);
    }

    public Duration duration(String name) {
        Duration value = GoDuration.parse(text(name));
        return value.compareTo(DURATION_MAX) > 0 ? DURATION_MAX : value;
    }

    public Duration durationAtLeast(String name, Duration min) {
        return duration(name).compareTo(min) < 0 ? min : duration(name);
    }

    public List<EtcdUrl> urls(String name) {
        return EtcdUrl.parseList(text(name));
    }

    /** {@code --feature-gates} and the old flags that became gates, as one list of assignments. */
    public String gateAssignments() {
        StringBuilder assignments = new StringBuilder(text("feature-gates"));
        gates.forEach((gate, value) ->
                assignments.append(',').append(gate).append('=').append(value));
        return assignments.toString();
    }

    /** The value of a flag that was set; empty otherwise. */
    public Optional<String> given(String name) {
        return Optional.ofNullable(values.get(name));
    }
}
