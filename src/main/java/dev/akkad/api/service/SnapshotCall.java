package dev.akkad.api.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.SnapshotStream;
import dev.akkad.member.SnapshotStreamListener;
import dev.akkad.store.Sha256Stream;
import dev.akkad.wire.pb.etcdserverpb.SnapshotResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * {@code Maintenance/Snapshot}: the store as an etcd database file, in blobs of at most 32 KiB, then its SHA-256. The
 * next few pieces are read while one is sent, and no more, so the client sets the pace.
 */
public final class SnapshotCall implements SnapshotStreamListener {
    static final int BLOB_BYTES_MAX = 32 * 1024;

    private static final int PIECES_AHEAD = 4;

    private final GrpcCall call;
    /** Used by the thread that reads, and after the last piece by the loop. */
    private final Sha256Stream sha = new Sha256Stream();

    private @Nullable SnapshotStream export;
    private String version = "";

    /** Bytes that are not yet sent. */
    private long remaining;

    private long unread;
    private boolean isReading;

    /** Read and not yet sent. While there are any, the call is sending, or waits until it can. */
    private final Deque<ByteString> pieces = new ArrayDeque<>();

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
            unread = bytes;
            version = storageVersion;
            readAhead();
        });
    }

    @Override
    public void onPiece(Bytes read) {
        sha.write(read.unsafeArray(), 0, read.length());
        call.loop().inbox().execute(() -> {
            isReading = false;
            unread -= read.length();
            pieces.add(UnsafeByteOperations.unsafeWrap(read.unsafeArray()));
            readAhead();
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
        if (export != null && !call.isEnded() && !isReading && unread > 0 && pieces.size() < PIECES_AHEAD) {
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
            ByteString blob = piece.substring(0, Math.min(piece.size(), BLOB_BYTES_MAX));
            if (blob.size() < piece.size()) {
                pieces.addFirst(piece.substring(blob.size()));
            }
            remaining -= blob.size();
            send(blob);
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
