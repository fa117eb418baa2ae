package dev.akkad.api.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.Bytes;
import dev.akkad.machine.EtcdError;
import dev.akkad.member.SnapshotStream;
import dev.akkad.member.SnapshotStreamListener;
import dev.akkad.store.Sha256Stream;
import dev.akkad.wire.pb.etcdserverpb.SnapshotResponse;
import org.jspecify.annotations.Nullable;

/**
 * {@code Maintenance/Snapshot}: the store as an etcd database file, in blobs of at most 32 KiB, then its SHA-256. The
 * next piece is read while one is sent, and no more, so the client sets the pace.
 */
public final class SnapshotCall implements SnapshotStreamListener {
    static final int BLOB_BYTES_MAX = 32 * 1024;

    private final GrpcCall call;
    /** Used by the thread that reads, and after the last piece by the loop. */
    private final Sha256Stream sha = new Sha256Stream();

    private @Nullable SnapshotStream export;
    private String version = "";
    private long remaining;
    private ByteString piece = ByteString.EMPTY;

    /** Read while {@link #piece} was sent. */
    private @Nullable Bytes waiting;

    private SnapshotCall(GrpcCall call) {
        this.call = call;
    }

    public static void open(GrpcCall call, byte[] emptyMessage) {
        SnapshotCall snapshot = new SnapshotCall(call);
        SnapshotStream opened = call.member().openSnapshotStream(snapshot);
        snapshot.export = opened;
        call.onEnd(opened::close);
    }

    @Override
    public void onOpened(long bytes, String storageVersion) {
        call.loop().inbox().execute(() -> {
            remaining = bytes;
            version = storageVersion;
            next();
        });
    }

    @Override
    public void onPiece(Bytes read) {
        sha.write(read.unsafeArray(), 0, read.length());
        call.loop().inbox().execute(() -> {
            waiting = read;
            if (piece.isEmpty()) {
                takeWaiting();
            }
        });
    }

    private void takeWaiting() {
        if (waiting != null) {
            piece = UnsafeByteOperations.unsafeWrap(waiting.unsafeArray());
            waiting = null;
            if (remaining > piece.size()) {
                next();
            }
            sendPiece();
        }
    }

    @Override
    public void onFailed(EtcdError error) {
        call.loop().inbox().execute(() -> call.refuse(error));
    }

    private void next() {
        SnapshotStream open = export;
        if (open != null && !call.isEnded()) {
            open.next();
        }
    }

    private void sendPiece() {
        while (!piece.isEmpty()) {
            if (!call.isWritable()) {
                call.onWritable(this::sendPiece);
                return;
            }
            ByteString blob = piece.substring(0, Math.min(piece.size(), BLOB_BYTES_MAX));
            piece = piece.substring(blob.size());
            remaining -= blob.size();
            send(blob);
        }
        if (remaining > 0) {
            takeWaiting();
            return;
        }
        if (!call.isEnded()) {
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
