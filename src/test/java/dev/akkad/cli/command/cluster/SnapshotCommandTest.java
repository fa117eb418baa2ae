package dev.akkad.cli.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.wire.pb.etcdserverpb.StatusResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SnapshotCommandTest {
    private static Optional<StatusResponse> status(long revision, long leader) {
        return Optional.of(StatusResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(revision))
                .setLeader(leader)
                .build());
    }

    @Test
    void theRevisionIsExactOnlyIfItDidNotChange() {
        assertThat(SnapshotCommand.describe(status(7, 1), status(7, 1)))
                .containsExactly("the snapshot is at revision 7");
        assertThat(SnapshotCommand.describe(status(7, 1), status(9, 1)))
                .containsExactly("the snapshot is at revision 7 or later")
                .isEqualTo(SnapshotCommand.describe(status(7, 1), Optional.empty()));
    }

    @Test
    void anyDoubtAboutTheLeaderIsAWarning() {
        assertThat(List.of(
                        SnapshotCommand.describe(status(7, 0), status(7, 1)),
                        SnapshotCommand.describe(status(7, 1), status(7, 0)),
                        SnapshotCommand.describe(Optional.empty(), status(7, 1))))
                .allSatisfy(lines -> assertThat(lines).last().asString().endsWith("may be stale"));
    }
}
