package dev.akkad.api.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.Bytes;
import dev.akkad.base.heap.Reservation;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotResponse;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import dev.akkad.store.Sha256Stream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code Maintenance/Snapshot}: the store as an etcd database file, in blobs, then its SHA-256. The next few pieces are
 * read and hashed while one is sent, and no more, so the client sets the pace.
 */
public final class SnapshotCall implements SnapshotStreamListener {
    /**
     * With its other fields, a message fits one frame of HTTP/2. Go's client would copy a longer one, and takes a
     * buffer of 1 MiB for each that exceeds 32 KiB, as etcd's own do.
     */
    static final int BLOB_BYTES_MAX = 16_320;

    private static final int PIECES_AHEAD = 6;
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCall.class);

    private final GrpcCall call;
    /** Used by {@link #hashAll}, and after the last piece by the loop. */
    private final Sha256Stream sha = new Sha256Stream();

    /** Hashing takes longer than reading and sending, so a worker thread does it beside them. */
    private final Queue<Bytes> toHash = new ConcurrentLinkedQueue<>();

    /** Pieces that are queued or being hashed. A worker runs while there are any, and none runs after a failure. */
    private final AtomicInteger hashing = new AtomicInteger();

    private @Nullable SnapshotStream export;
    private String version = "";

    /** Bytes that are not yet sent. */
    private long remaining;

    private long unread;
    private boolean isReading;
    private int unhashed;

    /** Hashed and not yet sent. While there are any, the call is sending, or waits until it can. */
    private final Deque<ByteString> pieces = new ArrayDeque<>();

    private SnapshotCall(GrpcCall call) {
        this.call = call;
    }

    /**
     * A member that holds its clients back may have old data. The gateway, and gRPC clients that do not wait for the
     * preface, reach it all the same, and cannot tell.
     */
    public static void open(GrpcCall call, byte[] emptyMessage) {
        if (call.loop().member().holdsClients() && call.header("akkad-allow-stale") == null) {
            call.member().linearize(call.reply((same, current) -> begin(same), Response.class));
        } else {
            begin(call);
        }
    }

    private static void begin(GrpcCall call) {
        SnapshotCall snapshot = new SnapshotCall(call);
        SnapshotStream opened = call.member().openSnapshotStream(snapshot);
        snapshot.export = opened;
        call.onEnd(opened::close);
    }

    @Override
    public Reservation memory() {
        return call.reservation();
    }

    @Override
    public void onOpened(long bytes, String storageVersion) {
        call.loop().inbox().execute(() -> {
            remaining = bytes;
            unread = bytes;
            version = storageVersion;
            readAhead();
        });
    }

    @Override
    public void onPiece(Bytes read) {
        call.loop().inbox().execute(() -> {
            isReading = false;
            unread -= read.length();
            unhashed++;
            readAhead();
        });
        toHash.add(read);
        if (hashing.getAndIncrement() == 0) {
            var unused = CompletableFuture.runAsync(this::hashAll, call.loop()::offload)
                    .whenComplete((done, failure) -> onHashed(failure));
        }
    }

    private void hashAll() {
        do {
            hash(toHash.remove());
        } while (hashing.decrementAndGet() > 0);
    }

    private void onHashed(@Nullable Throwable failure) {
        if (failure != null && !call.isEnded()) {
            LOG.warn("cannot hash a snapshot of the store: {}", failure.toString());
            onFailed(EtcdError.COPY_FAILED);
        }
    }

    private void hash(Bytes piece) {
        sha.write(piece.unsafeArray(), 0, piece.length());
        call.loop().inbox().execute(() -> {
            unhashed--;
            pieces.add(UnsafeByteOperations.unsafeWrap(piece.unsafeArray()));
            if (pieces.size() == 1) {
                sendPieces();
            }
        });
    }

    @Override
    public void onFailed(EtcdError error) {
        call.loop().inbox().execute(() -> call.refuse(error));
    }

    private void readAhead() {
        if (export != null && !call.isEnded() && !isReading && unread > 0 && unhashed + pieces.size() < PIECES_AHEAD) {
            isReading = true;
            export.next();
        }
    }

    private void sendPieces() {
        while (!pieces.isEmpty()) {
            if (!call.isWritable()) {
                call.onWritable(this::sendPieces);
                return;
            }
            ByteString piece = pieces.removeFirst();
            for (int at = 0; at < piece.size(); at += BLOB_BYTES_MAX) {
                ByteString blob = piece.substring(at, Math.min(piece.size(), at + BLOB_BYTES_MAX));
                remaining -= blob.size();
                send(blob);
            }
            readAhead();
        }
        if (remaining == 0 && !call.isEnded()) {
            send(ByteString.copyFrom(sha.digest()));
            call.complete();
        }
    }

    private void send(ByteString blob) {
        call.send(SnapshotResponse.newBuilder()
                .setRemainingBytes(remaining)
                .setBlob(blob)
                .setVersion(version)
                .build());
    }
}
