package dev.akkad.tools.follow;

import dev.akkad.machine.auth.Accounts;
import dev.akkad.store.SnapshotFile;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.ScratchFile;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;

/** Reads users and roles from a new snapshot, because no call returns the hashes of passwords. */
final class SnapshotAccounts {
    private SnapshotAccounts() {}

    static Accounts of(Source member, Workspace workspace) throws RpcException, IOException, InterruptedException {
        try (ScratchFile file = new ScratchFile(workspace.directory())) {
            AtomicLong received = new AtomicLong();
            member.snapshot(piece -> {
                long done = received.addAndGet(piece.getBlob().size());
                workspace.progress("reading users from a snapshot", done, done + piece.getRemainingBytes());
                try {
                    piece.getBlob().writeTo(file.out());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            SnapshotFile.verifyHash(file.channel(), workspace.hashProgress());
            try (SnapshotFile snapshot = SnapshotFile.open(file.channel())) {
                return snapshot.machine(false).accounts();
            }
        }
    }
}
