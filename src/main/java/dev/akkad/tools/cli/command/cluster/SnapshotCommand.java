package dev.akkad.tools.cli.command.cluster;

import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.standbypb.StandbyMode;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.LazyAction;
import dev.akkad.tools.session.Progress;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.SnapshotFlags;
import dev.akkad.tools.session.SnapshotTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** snapshot save: the file appears under its name only once it is known to be current, complete and synced. */
public final class SnapshotCommand {
    private static final int PAGE_BYTES = 512;
    private static final int HASH_BYTES = 32;
    private static final Duration LAST_STATUS_TIMEOUT = Duration.ofSeconds(5);
    private static final String FROM_DIRECTORY =
            "If the member does not answer, stop it and run: akkadutl snapshot save DATA_DIR FILE";

    public static final Command<Session> SNAPSHOT = Command.group(
            "snapshot",
            "Manages etcd node snapshots",
            List.of(
                    Command.<Session>of(
                                    "save",
                                    "<filename or ->",
                                    "Stores an etcd node backend snapshot to a given file",
                                    SnapshotCommand::save,
                                    Flag.bool("allow-stale", "also save a member that is not known to be current"))
                            .or("s") // unambiguous in etcdctl, which has no status
                            .examples(
                                    "snapshot save backup.db",
                                    "of one endpoint",
                                    "snapshot save - | gzip > backup.db.gz",
                                    "to standard output",
                                    "snapshot save rescued.db --allow-stale",
                                    "of a member that has lost its majority"),
                    Command.<Session>of(
                                    "status",
                                    "<filename>",
                                    "Verifies and summarizes a snapshot file",
                                    new LazyAction("dev.akkad.tools.cli.utl.SnapshotActions", "status"))
                            .with(SnapshotFlags.STATUS)
                            .examples("snapshot status backup.db -w table", "as akkadutl does"),
                    Command.<Session>of(
                                    "restore",
                                    "<filename> [options]",
                                    "Restores an etcd member snapshot to an etcd directory",
                                    new LazyAction("dev.akkad.tools.cli.utl.SnapshotActions", "restore"))
                            .with(SnapshotFlags.RESTORE)
                            .examples("snapshot restore backup.db --data-dir new.etcd", "as akkadutl does")));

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
        if (session.flags().isSet("allow-stale")
                && Files.isRegularFile(TypedPaths.of(session.word(0)))
                && !session.word(0).equals("/dev/stdout")) {
            throw Failure.arguments(session.word(0) + " exists, and may be newer than this member's data")
                    .withHint("akkadctl: with --allow-stale, name a new file");
        }
        try (SnapshotTarget target = new SnapshotTarget(session.word(0), session.io())) {
            Client member = connect(session);
            Optional<StatusResponse> before = status(member, session.deadline());
            Receiver receiver = new Receiver(target, new Progress(session.io(), "snapshot"));
            receiver.receive(session, member);
            if (target.size() % PAGE_BYTES != HASH_BYTES) {
                throw new Failure(Failure.INTERRUPTED, "sha256 checksum not found [bytes: " + target.size() + "]");
            }
            target.publish();
            if (!receiver.version.isEmpty()) {
                target.messages().println("Server version " + receiver.version);
            }
            target.messages().flush();
            describe(before, status(member, session.deadline().within(LAST_STATUS_TIMEOUT)))
                    .ifPresent(session::warn);
            if (session.flags().isSet("allow-stale")) {
                session.warn("warning: the member was not asked whether it is current; the snapshot may be stale");
            }
        } catch (IOException e) {
            throw new Failure(
                    Failure.INTERRUPTED, "could not open " + session.word(0) + ".part (" + FileText.of(e) + ")");
        }
    }

    /** Keeps to one connection, so that the snapshot comes from the very process that has proved to be current. */
    private static Client connect(Session session) throws Failure, InterruptedException {
        try {
            Client member = session.client().pinned(session.deadline());
            if (!session.flags().isSet("allow-stale")
                    && Currency.confirm(member, session.deadline()) != StandbyMode.SERVING) {
                session.warn(
                        "this cluster takes no writes, so another may have newer data; see akkadctl standby status");
            }
            return member;
        } catch (RpcException e) {
            Failure failure = Session.failure(Failure.INTERRUPTED, e);
            if (!e.isTransient() || !e.tried().isEmpty()) {
                throw failure;
            } else if (e.isLoginFailure()) {
                throw failure.withHint(failure.hint() + ". " + FROM_DIRECTORY);
            }
            throw new Failure(Failure.INTERRUPTED, "the member is not known to be current: " + e.getMessage())
                    .withHint("akkadctl: it has no majority, lags behind or is still starting, so nothing was saved."
                            + " Ask another member, or rescue what this one has with --allow-stale.\n"
                            + FROM_DIRECTORY);
        }
    }

    /** Empty if the member gives none: it may still give a snapshot, or have given it. */
    private static Optional<StatusResponse> status(Client member, Deadline deadline) throws InterruptedException {
        try {
            return Optional.of(member.call(MaintenanceCalls.STATUS, StatusRequest.getDefaultInstance(), deadline));
        } catch (RpcException e) {
            return Optional.empty();
        }
    }

    /** The stream carries no revision, so the member's status before and after it gives the bounds. */
    static Optional<String> describe(Optional<StatusResponse> before, Optional<StatusResponse> after) {
        return before.map(status -> status.getHeader().getRevision()).map(first -> {
            boolean isExact = after.isPresent() && after.get().getHeader().getRevision() == first;
            return "the snapshot is at revision " + first + (isExact ? "" : " or later");
        });
    }

    /** Writes on the event loop, so that a slow disk slows the server instead of filling memory. */
    private static final class Receiver {
        private final SnapshotTarget target;
        private final Progress progress;
        private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
        private String version = "";

        private Receiver(SnapshotTarget target, Progress progress) {
            this.target = target;
            this.progress = progress;
        }

        private void receive(Session session, Client member) throws Failure, InterruptedException {
            boolean isBounded = session.flags().isGiven("command-timeout");
            Deadline deadline = isBounded ? session.deadline() : Deadline.NEVER;
            try {
                member.open(
                        MaintenanceCalls.SNAPSHOT,
                        SnapshotRequest.getDefaultInstance(),
                        true,
                        session.flags().isSet("allow-stale") ? List.of("akkad-allow-stale", "true") : List.of(),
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
                target.write(piece.getBlob().asReadOnlyByteBuffer());
                version = piece.getVersion().isEmpty() ? version : piece.getVersion();
                progress.at(target.size(), target.size() + piece.getRemainingBytes());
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
