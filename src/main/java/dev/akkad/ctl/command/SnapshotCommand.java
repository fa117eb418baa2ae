package dev.akkad.ctl.command;

import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.PrivateFile;
import dev.akkad.ctl.client.Address;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.MaintenanceCalls;
import dev.akkad.input.FileText;
import dev.akkad.input.TypedPaths;
import dev.akkad.wire.pb.etcdserverpb.SnapshotRequest;
import dev.akkad.wire.pb.etcdserverpb.SnapshotResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** snapshot save: the file appears under its name only once it is complete and synced. */
final class SnapshotCommand {
    private static final int PAGE_BYTES = 512;
    private static final int HASH_BYTES = 32;

    static final Command<Session> SNAPSHOT = Command.group(
            "snapshot",
            "Manages etcd node snapshots",
            List.of(Command.<Session>of(
                            "save",
                            "<filename>",
                            "Stores an etcd node backend snapshot to a given file",
                            SnapshotCommand::save)
                    .examples("snapshot save backup.db", "of one endpoint; akkadutl restores it")));

    private SnapshotCommand() {}

    private static void save(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "snapshot save expects one argument <filename>");
        List<Address> addresses = session.client().settings().addresses();
        if (addresses.size() != 1) {
            throw new Failure(
                    Failure.INTERRUPTED,
                    "snapshot must be requested to one selected node, not multiple ["
                            + String.join(
                                    " ", addresses.stream().map(Address::text).toList()) + "]");
        }
        Path file = TypedPaths.of(session.word(0));
        try (PrivateFile part = new PrivateFile(file)) {
            Receiver receiver = new Receiver(part, new Progress(session.io(), "snapshot"));
            receiver.receive(session);
            if (part.size() % PAGE_BYTES != HASH_BYTES) {
                throw new Failure(Failure.INTERRUPTED, "sha256 checksum not found [bytes: " + part.size() + "]");
            }
            part.publish();
            session.io().out().println("Snapshot saved at " + session.word(0));
            if (!receiver.version.isEmpty()) {
                session.io().out().println("Server version " + receiver.version);
            }
        } catch (IOException e) {
            throw new Failure(Failure.INTERRUPTED, "could not open " + file + ".part (" + FileText.of(e) + ")");
        }
    }

    /** Writes on the event loop, so that a slow disk slows the server instead of filling memory. */
    private static final class Receiver {
        private final PrivateFile part;
        private final Progress progress;
        private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        private String version = "";
        private long written;

        private Receiver(PrivateFile part, Progress progress) {
            this.part = part;
            this.progress = progress;
        }

        private void receive(Session session) throws Failure, InterruptedException {
            boolean isBounded = session.flags().isGiven("command-timeout");
            Deadline deadline = isBounded ? session.deadline() : Deadline.NEVER;
            try {
                session.client()
                        .open(
                                MaintenanceCalls.SNAPSHOT,
                                SnapshotRequest.getDefaultInstance(),
                                true,
                                List.of(),
                                Runnable::run,
                                this::piece,
                                this::end,
                                session.deadline());
                ended.get(deadline.atMost(Long.MAX_VALUE), TimeUnit.MILLISECONDS);
            } catch (RpcException e) {
                throw Session.failure(Failure.INTERRUPTED, e);
            } catch (ExecutionException e) {
                throw new Failure(Failure.INTERRUPTED, Session.reason(e));
            } catch (TimeoutException e) {
                throw new Failure(Failure.INTERRUPTED, "context deadline exceeded");
            } finally {
                progress.end();
            }
        }

        private void piece(SnapshotResponse piece) {
            try {
                ByteBuffer blob = piece.getBlob().asReadOnlyByteBuffer();
                written += blob.remaining();
                part.write(blob);
                version = piece.getVersion().isEmpty() ? version : piece.getVersion();
                progress.at(written, written + piece.getRemainingBytes());
            } catch (IOException e) {
                ended.completeExceptionally(e);
            }
        }

        private void end(@Nullable RpcException failure) {
            if (failure == null) {
                ended.complete(null);
            } else {
                ended.completeExceptionally(failure);
            }
        }
    }
}
