package dev.akkad.tools.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SnapshotCommandTest {
    private static Optional<StatusResponse> status(long revision) {
        return Optional.of(StatusResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .build());
    }

    @Test
    void theRevisionIsExactOnlyIfItDidNotChange() {
        assertThat(SnapshotCommand.describe(status(7), status(7))).contains("the snapshot is at revision 7");
        assertThat(SnapshotCommand.describe(status(7), status(9)))
                .contains("the snapshot is at revision 7 or later")
                .isEqualTo(SnapshotCommand.describe(status(7), Optional.empty()));
    }
}
