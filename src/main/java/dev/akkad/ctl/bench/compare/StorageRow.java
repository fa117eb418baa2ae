package dev.akkad.ctl.bench.compare;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows that measure the storage, in the order in which they run. */
enum StorageRow {
    SUSTAINED,
    FIXED_RATE,
    REOPEN,
    LARGE_CATCH_UP,
    LARGE_SPEED,
    LARGE_DEFRAG,
    LARGE_START;

    /** The rows of {@link StorageComparison}. */
    static final Set<StorageRow> STORAGE = Set.copyOf(EnumSet.range(SUSTAINED, REOPEN));
    /** The rows of {@link LargeStore}. */
    static final Set<StorageRow> LARGE = Set.copyOf(EnumSet.range(LARGE_CATCH_UP, LARGE_START));

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String names() {
        return "storage (" + names(STORAGE) + "), large (" + names(LARGE) + ")";
    }

    private static String names(Set<StorageRow> rows) {
        return rows.stream().sorted().map(StorageRow::word).collect(Collectors.joining(", "));
    }

    /** The rows that {@code --rows} names; none if it names other rows only. */
    static Set<StorageRow> parseAll(String text) {
        List<String> words = List.of(text.split(",", -1));
        Set<StorageRow> rows = EnumSet.noneOf(StorageRow.class);
        words.forEach(word -> rows.addAll(named(word)));
        for (String word : words) {
            if (!rows.isEmpty() && named(word).isEmpty()) {
                throw new IllegalArgumentException(
                        "--rows: " + word + " (expected beside storage rows: one of " + names() + ")");
            }
        }
        return rows;
    }

    private static Set<StorageRow> named(String word) {
        return switch (word) {
            case "storage" -> STORAGE;
            case "large" -> LARGE;
            default ->
                Arrays.stream(values()).filter(row -> row.word().equals(word)).collect(Collectors.toSet());
        };
    }
}
