package dev.akkad.bench.compare;

import static dev.akkad.bench.compare.Row.Group.CLIENTS;
import static dev.akkad.bench.compare.Row.Group.FEATURES;
import static dev.akkad.bench.compare.Row.Group.LARGE;
import static dev.akkad.bench.compare.Row.Group.NUMBERED;
import static dev.akkad.bench.compare.Row.Group.OVERVIEW;
import static dev.akkad.bench.compare.Row.Group.STORAGE;

import dev.akkad.bench.compare.load.Load;
import dev.akkad.bench.compare.rows.AuditRow;
import dev.akkad.bench.compare.rows.BackupRow;
import dev.akkad.bench.compare.rows.ClientRows;
import dev.akkad.bench.compare.rows.CrowdRows;
import dev.akkad.bench.compare.rows.DistanceRow;
import dev.akkad.bench.compare.rows.FeaturesRow;
import dev.akkad.bench.compare.rows.FloodRow;
import dev.akkad.bench.compare.rows.FollowRows;
import dev.akkad.bench.compare.rows.IncidentRows;
import dev.akkad.bench.compare.rows.KubernetesRows;
import dev.akkad.bench.compare.rows.LargeRows;
import dev.akkad.bench.compare.rows.NumberedRows;
import dev.akkad.bench.compare.rows.Overview;
import dev.akkad.bench.compare.rows.PairRows;
import dev.akkad.bench.compare.rows.RestoreRow;
import dev.akkad.bench.compare.rows.ScaleRows;
import dev.akkad.bench.compare.rows.SlowDiskRow;
import dev.akkad.bench.compare.rows.StorageRows;
import dev.akkad.bench.compare.rows.TenantsRow;
import dev.akkad.bench.compare.trial.Trial;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The registry of all rows, and a selection from it. */
record Rows(List<Row> list) {
    private static final Trial.Body NUMBERED_BODY = NumberedRows::run;

    /** In the order in which they run. A row with a number, such as put1000, is made when it is named. */
    static final Rows ALL = new Rows(Stream.of(
                    rows(OVERVIEW, Overview::run, Overview.ROWS),
                    rows(CLIENTS, KubernetesRows::run, List.of("kubernetes", "kubernetes-old")),
                    rows(CLIENTS, ClientRows::fanOut, List.of("fan-out")),
                    rows(CLIENTS, ClientRows::gateway, List.of("gateway")),
                    rows(CLIENTS, ScaleRows::burst, List.of("burst")),
                    rows(CLIENTS, ScaleRows::million, List.of("million")),
                    rows(CLIENTS, ScaleRows::tenMillion, List.of("ten-million")),
                    rows(STORAGE, StorageRows::run, List.of("sustained", "fixed-rate", "reopen")),
                    rows(LARGE, LargeRows::run, LargeRows.ROWS),
                    feature(
                            "backup",
                            BackupRow::run,
                            "servers rounds seconds warmup-seconds compact-seconds rate keys"),
                    feature("restore", RestoreRow::run, "servers rounds stored-keys"),
                    feature("follow", FollowRows::intoAkkad, "members seconds keys"),
                    feature("follow-into-etcd", FollowRows::intoEtcd, "members seconds keys"),
                    feature("follow-delete", FollowRows::delete, "members servers stored-keys"),
                    feature("audit", AuditRow::run, "servers rounds seconds warmup-seconds compact-seconds keys"),
                    feature("tenants", TenantsRow::run, "rounds seconds warmup-seconds stored-keys"),
                    feature("flood", FloodRow::run, "servers rounds seconds warmup-seconds rate keys"),
                    feature("crowd", CrowdRows::crowd, "servers rounds"),
                    feature("sessions", CrowdRows::sessions, "servers rounds"),
                    feature("killed-leader", IncidentRows::killedLeader, "servers rounds warmup-seconds"),
                    feature("incidents", IncidentRows::others, "servers rounds warmup-seconds"),
                    feature("pair-puts", PairRows::puts, "rounds seconds warmup-seconds compact-seconds keys"),
                    feature("pair-incidents", PairRows::incidents, "rounds warmup-seconds"),
                    feature("pair-slow-witness", PairRows::slowWitness, "rounds warmup-seconds"),
                    feature("slow-disks", SlowDiskRow::run, "servers rounds seconds warmup-seconds rate keys"),
                    feature("distance", DistanceRow::run, "servers rounds seconds warmup-seconds rate"),
                    feature("features", FeaturesRow::run, "servers rounds warmup-seconds keys"))
            .flatMap(List::stream)
            .toList());

    private static final Map<String, Row.Group> GROUP_NAMES =
            Map.of("overview", OVERVIEW, "storage", STORAGE, "large", LARGE);

    private static List<Row> rows(Row.Group group, Trial.Body body, List<String> names) {
        return names.stream().map(name -> new Row(name, group, body, List.of())).toList();
    }

    private static List<Row> feature(String name, Trial.Body body, String flags) {
        return List.of(new Row(name, FEATURES, body, List.of(flags.split(" ", -1))));
    }

    /** The rows that {@code --rows} names. Rows in which the same flags mean different things cannot be mixed. */
    static Rows parse(String text) {
        List<String> words = List.of(text.split(",", -1));
        Rows named = ALL.filter(row -> words.stream().anyMatch(word -> matches(word, row)));
        if (named.has(STORAGE, LARGE, FEATURES)) {
            String features = named.has(FEATURES) ? ", " + ALL.of(FEATURES) : "";
            return named.of(STORAGE, LARGE, FEATURES)
                    .covering(words, "storage rows: one of " + storageNames() + features);
        }
        if (named.has(OVERVIEW, CLIENTS)) {
            Rows expected = named.has(CLIENTS) ? ALL.of(OVERVIEW, CLIENTS) : ALL.of(OVERVIEW);
            return named.covering(words, "rows of the overview: one of " + expected);
        }
        return new Rows(rows(
                NUMBERED,
                NUMBERED_BODY,
                Load.parseAll(text).stream().map(Load::name).toList()));
    }

    private static boolean matches(String word, Row row) {
        return row.name().equals(word) || row.group() == GROUP_NAMES.get(word);
    }

    private Rows covering(List<String> words, String expected) {
        for (String word : words) {
            if (list.stream().noneMatch(row -> matches(word, row))) {
                throw new IllegalArgumentException("--rows: " + word + " (expected beside " + expected + ")");
            }
        }
        return this;
    }

    static String storageNames() {
        return "storage (" + ALL.of(STORAGE) + "), large (" + ALL.of(LARGE) + ")";
    }

    Rows filter(Predicate<Row> condition) {
        return new Rows(list.stream().filter(condition).toList());
    }

    Rows of(Row.Group... groups) {
        return filter(row -> List.of(groups).contains(row.group()));
    }

    boolean has(Row.Group... groups) {
        return !of(groups).list.isEmpty();
    }

    boolean hasAny(String... names) {
        return !Collections.disjoint(names(), List.of(names));
    }

    boolean take(String flag) {
        return list.stream().anyMatch(row -> row.flags().contains(flag));
    }

    List<String> names() {
        return list.stream().map(Row::name).toList();
    }

    @Override
    public String toString() {
        return String.join(", ", names());
    }
}
