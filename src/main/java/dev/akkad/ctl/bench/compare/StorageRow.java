package dev.akkad.ctl.bench.compare;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The long rows, which measure the storage and what is built on it, in the order in which they run. */
enum StorageRow {
    SUSTAINED,
    FIXED_RATE,
    REOPEN,
    LARGE_CATCH_UP,
    LARGE_SPEED,
    LARGE_DEFRAG,
    LARGE_START,
    BACKUP,
    RESTORE,
    FOLLOW,
    FOLLOW_INTO_ETCD,
    FOLLOW_DELETE,
    AUDIT,
    FLOOD;

    /** The rows of {@link StorageComparison}. */
    static final Set<StorageRow> STORAGE = Set.copyOf(EnumSet.range(SUSTAINED, REOPEN));
    /** The rows of {@link LargeStore}. */
    static final Set<StorageRow> LARGE = Set.copyOf(EnumSet.range(LARGE_CATCH_UP, LARGE_START));
    /** The rows of {@link FeatureRows}. They run only when named. */
    static final Set<StorageRow> FEATURES = Set.copyOf(EnumSet.range(BACKUP, FLOOD));

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static String names() {
        return "storage (" + names(STORAGE) + "), large (" + names(LARGE) + ")";
    }

    static String names(Set<StorageRow> rows) {
        return rows.stream().sorted().map(StorageRow::word).collect(Collectors.joining(", "));
    }

    /** The rows that {@code --rows} names; none if it names other rows only. */
    static Set<StorageRow> parseAll(String text) {
        List<String> words = List.of(text.split(",", -1));
        Set<StorageRow> rows = EnumSet.noneOf(StorageRow.class);
        words.forEach(word -> rows.addAll(named(word)));
        for (String word : words) {
            if (!rows.isEmpty() && named(word).isEmpty()) {
                String features = Collections.disjoint(rows, FEATURES) ? "" : ", " + names(FEATURES);
                throw new IllegalArgumentException(
                        "--rows: " + word + " (expected beside storage rows: one of " + names() + features + ")");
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
