package dev.akkad.tools.print;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RowsTest {
    @ParameterizedTest
    @CsvSource({"24576, 20480, 17%", "32768, 20480, 38%", "4096, 4096, 0%", "0, 0, 0%"})
    void theShareNotInUseIsRoundedAsByEtcdctl(long size, long inUse, String expected) {
        StatusResponse status = StatusResponse.newBuilder()
                .setDbSize(size)
                .setDbSizeInUse(inUse)
                .build();

        List<String> row =
                Rows.status(List.of(new Printer.At<>("here", status))).get(0);

        assertThat(row.get(Rows.STATUS.indexOf("percentage not in use"))).isEqualTo(expected);
    }
}
