package dev.akkad.bench.compare.trial;

import dev.akkad.bench.KeySpace;
import dev.akkad.tools.parser.Values;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows and flags of a comparison. Rows differ in their defaults, so a row passes its own as {@code usual}, and a
 * flag that is given overrides it.
 */
public record Options(List<String> rows, Values flags) {
    public boolean wants(String row) {
        return rows.contains(row);
    }

    public int count(String flag) {
        return flags.count(flag);
    }

    public int count(String flag, int usual) {
        return flags.isGiven(flag) ? count(flag) : usual;
    }

    public double number(String flag) {
        return flags.fraction(flag);
    }

    public double number(String flag, double usual) {
        return flags.isGiven(flag) ? number(flag) : usual;
    }

    public @Nullable Path path(String flag) {
        return flags.isGiven(flag) ? flags.path(flag) : null;
    }

    public KeySpace space() {
        return new KeySpace(count("keys"), count("key-size"));
    }

    /** The bytes of a value in most storage rows. */
    public int smallValue() {
        return count("value-size", 2_000);
    }

    /** In the second run of sustained, and in the large rows. */
    public int largeValue() {
        return count("value-size", 20_000);
    }

    /** Between two compactions of a storage row. */
    public double compactSeconds() {
        return number("compact-seconds", 5);
    }

    public boolean goLoad() {
        return flags.text("load").equals("go");
    }

    /** The sizes of the clusters. */
    public List<Integer> sizes() {
        return Arrays.stream(flags.text("members").split(",", -1))
                .map(Integer::valueOf)
                .toList();
    }

    public List<Integer> sizes(int usual) {
        return flags.isGiven("members") ? sizes() : List.of(usual);
    }
}
