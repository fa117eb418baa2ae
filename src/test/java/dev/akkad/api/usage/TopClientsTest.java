package dev.akkad.api.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TopClientsTest {
    private static final long SECOND = 1_000_000_000;
    private static final Usage PUT = new Usage(1, 0, 100, 30, 0, 0, 0, 0);
    private static final Usage LIST = new Usage(1, 0, 30, 5_000_000, 9_000_000, 0, 0, 0);

    private final TopClients top = new TopClients(0);
    private final UsageTable table = top.newTable();

    @Test
    void amongTenThousandClientsItNamesTheOneThatListsInBoundedMemory() {
        Random random = new Random(1);
        for (int call = 0; call < 60_000; call++) {
            long now = call * SECOND / 1000;
            table.add(now, "client-" + random.nextInt(10_000), Bytes.utf8("/" + call + "/"), PUT);
            if (call % 5000 == 0) {
                table.add(now, "lister", Bytes.utf8("/pods/"), LIST);
            }
        }

        TopClients.Report report = top.report(59 * SECOND);
        TopClients.Row first = report.clients().get(0);
        assertThat(first.client()).isEqualTo("lister");
        assertThat(first.usage().calls()).isEqualTo(12);
        assertThat(first.prefixes()).containsExactly(new TopClients.Prefix(Bytes.utf8("/pods/"), first.usage()));
        assertThat(report.clients().stream()
                                .mapToLong(row -> row.usage().calls())
                                .sum()
                        + report.others().usage().calls())
                .isEqualTo(60_012);
        UsageTable.Sums kept = new UsageTable.Sums();
        table.addTo(kept, Long.MIN_VALUE);
        assertThat(kept.clients.size()).isLessThanOrEqualTo(6 * 256);
        assertThat(kept.prefixes.size()).isLessThanOrEqualTo(6 * 512);
    }

    @Test
    void aLateClientWithSmallCallsIsNotEvictedAgainAndAgain() {
        for (int call = 0; call < 255 * 20; call++) {
            table.add(0, "early-" + call % 255, null, PUT);
        }
        for (int call = 0; call < 20_000; call++) {
            table.add(0, call % 50 == 0 ? "late" : "once-" + call, null, PUT);
        }

        assertThat(top.report(0).clients().get(0).client()).isEqualTo("late");
    }

    @Test
    void loopsAreAddedUpAndOnlyWatchesOutlastAMinute() {
        table.add(0, "a", null, PUT);
        table.addWatches("a", 2);
        top.newTable().add(30 * SECOND, "a", null, PUT);

        assertThat(top.report(59 * SECOND).clients())
                .containsExactly(new TopClients.Row("a", PUT.plus(PUT), 2, List.of()));
        assertThat(top.report(61 * SECOND).clients()).containsExactly(new TopClients.Row("a", PUT, 2, List.of()));
        assertThat(top.report(99 * SECOND).clients())
                .containsExactly(new TopClients.Row("a", Usage.NONE, 2, List.of()));
        assertThat(top.report(61 * SECOND).seconds()).isEqualTo(51);
        table.addWatches("a", -2);
        assertThat(top.report(99 * SECOND).clients()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"/registry/pods/default/a,/registry/pods/", "a/b/c/d,a/b/", "/a/b,/a/", "/b/a,/b/", "/a,/", "plain,''"})
    void aPrefixIsTheFirstTwoDirectories(String key, String prefix) {
        assertThat(KeyPrefix.of(Bytes.utf8(key), Bytes.utf8("/a/")).utf8()).isEqualTo(prefix);
    }
}
