package dev.akkad.machine.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.machine.MachineKit;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.machine.wire.pb.etcdserverpb.InternalRaftRequest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LastBackupTest {
    private static final Request.ReportBackup REPORT = new Request.ReportBackup(new LastBackup(5, 7));

    private final MachineKit kit = new MachineKit();

    private List<Object> sharedState() {
        return List.of(kit.hash(), kit.machine.stateHash().hash(), kit.machine.revision(), kit.machine.protocol());
    }

    @Test
    void aReportIsDurableAndChangesNothingThatAnOlderMemberCompares() {
        List<Object> before = sharedState();
        kit.done(REPORT);
        kit.restart();
        assertThat(kit.machine.lastBackup()).isEqualTo(REPORT.backup());
        assertThat(sharedState()).isEqualTo(before);

        kit.done(new Request.ReportBackup(new LastBackup(9, 0)));
        kit.restart();
        assertThat(kit.machine.lastBackup().isForgotten()).isTrue();
        assertThat(sharedState()).isEqualTo(before);
    }

    @Test
    void itsEntryTouchesOnlyTheUnusedLease() throws IOException {
        InternalRaftRequest entry =
                InternalRaftRequest.parseFrom(EntryCodec.encode(1, REPORT).unsafeArray());

        assertThat(entry.getAllFields().keySet())
                .extracting(field -> field.getName())
                .containsExactlyInAnyOrder("header", "lease_revoke", "lease_checkpoint");
        assertThat(entry.getLeaseRevoke().getID()).isZero();
        assertThat(entry.getLeaseCheckpoint().getCheckpointsList()).allMatch(checkpoint -> checkpoint.getID() == 0);
    }
}
