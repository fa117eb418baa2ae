package dev.akkad.tools.parser;

import dev.akkad.base.Checks;
import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.Moments;
import dev.akkad.base.input.TypedPaths;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The validated flag values of one command line; flags that were not given have their defaults. */
public final class Values {
    private final Map<String, Flag> known = new HashMap<>();
    private final Map<String, String> given = new HashMap<>();

    public Values(List<Flag> flags) {
        flags.forEach(flag -> known.put(flag.name(), flag));
    }

    void set(Flag flag, String value) {
        given.merge(flag.name(), value, (old, fresh) -> flag.kind() == Flag.Kind.LIST ? old + "," + fresh : fresh);
    }

    /** Gives a flag a value from a file, unless it has one.
     *
     * @throws IllegalArgumentException if the command has no such flag, or the value does not suit it
     */
    public void offer(String name, String value) {
        Flag flag = known.get(name);
        if (flag == null) {
            throw new IllegalArgumentException("there is no such flag");
        }
        Parser.check(flag, value);
        given.putIfAbsent(name, value);
    }

    public boolean isGiven(String name) {
        return given.containsKey(name);
    }

    public String text(String name) {
        String value = given.get(name);
        if (value != null) {
            return value;
        }
        Flag flag = known.get(name);
        if (flag == null) {
            throw new IllegalStateException("undeclared flag --" + name);
        }
        return flag.initial();
    }

    public boolean isSet(String name) {
        return GoParse.bool(text(name));
    }

    public long number(String name) {
        return GoParse.flagNumber(text(name));
    }

    /** @throws IllegalArgumentException if the value does not fit 32 bits */
    public int count(String name) {
        long number = number(name);
        Checks.require(number == (int) number, "--%s: %d is out of range", name, number);
        return (int) number;
    }

    public double fraction(String name) {
        return GoParse.fraction(text(name));
    }

    public Path path(String name) {
        return TypedPaths.of(text(name));
    }

    public Duration duration(String name) {
        return GoDuration.parse(text(name));
    }

    /** See {@link Moments}. */
    public Instant moment(String name) throws Failure {
        try {
            return Moments.parse(text(name), Instant.now());
        } catch (IllegalArgumentException e) {
            throw Failure.arguments("--" + name + "=" + text(name) + ": " + e.getMessage());
        }
    }

    /** The comma-separated elements, omitting empty ones. */
    public List<String> list(String name) {
        return List.of(text(name).split(",", -1)).stream()
                .filter(element -> !element.isEmpty())
                .toList();
    }
}
