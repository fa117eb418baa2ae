package dev.akkad.it.rude;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.DefragmentRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.SnapshotResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnResponse;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Clients that stop reading. In the end some read on, and must get either all that they asked for or an error. */
final class Stalls {
    private static final int WOKEN = 3;

    private Stalls() {}

    record StalledLists(int lists, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            scene.spread(lists, connections, (connection, i) -> {
                AtomicInteger keys = new AtomicInteger();
                Call<RangeResponse> call = connection
                        .open(Api.RANGE)
                        .stalling()
                        .wholeIf(() -> keys.get() == Stock.KEYS)
                        .send(Api.list(Stock.PREFIX).build())
                        .halfClose();
                if (i < WOKEN) {
                    scene.inTheEnd(() ->
                            scene.await("a list ends", call.read(list -> keys.set(list.getKvsCount()))::hasEnded));
                }
            });
        }
    }

    /** Each stream is sent the stock from the history, and then all that the other clients write. */
    record StalledWatches(int streams, int connections) implements Behaviour {
        @Override
        public void act(Scene scene) {
            scene.spread(
                    streams,
                    connections,
                    (connection, i) -> connection
                            .open(Api.WATCH)
                            .stalling()
                            .send(Api.watch(Stock.PREFIX, 1))
                            .send(Api.watch(Scene.SCRATCH, 0)));
        }
    }

    /**
     * Keys are overwritten, and their history is compacted and defragmented, in rounds. Before each compaction a client
     * begins to download a snapshot, like a backup job whose volume hangs.
     */
    record StalledDownloads(int rounds, int thousandsOfVersions) implements Behaviour {
        @Override
        public void act(Scene scene) {
            Connection connection = scene.connect();
            TxnRequest overwrite =
                    Api.putAll(IntStream.range(0, 1000).mapToObj(i -> Scene.SCRATCH + "k/" + i), Api.value(5));
            long end = System.nanoTime() + TIME_MAX.toNanos();
            for (int round = 0; round < rounds && System.nanoTime() < end; round++) {
                long revision = 0;
                for (int i = 0; i < thousandsOfVersions && System.nanoTime() < end; i++) {
                    Optional<TxnResponse> written =
                            scene.call(connection, Api.TXN, overwrite).response();
                    if (written.isEmpty()) {
                        break;
                    }
                    revision = written.get().getHeader().getRevision();
                }
                download(scene, round == 0);
                if (revision == 0) {
                    return;
                }
                scene.call(connection, Api.COMPACT, Api.compact(revision));
                scene.call(connection, Api.DEFRAGMENT, DefragmentRequest.getDefaultInstance());
            }
        }

        private static void download(Scene scene, boolean isWoken) {
            BooleanSupplier finish = beginDownload(scene);
            if (isWoken) {
                scene.inTheEnd(() -> {
                    // The member may have ended the download by now, and must survive its reader either way.
                    var unused = finish.getAsBoolean();
                });
            }
        }
    }

    /** The download stalls after its first message. The result reads the rest, and tells whether it has succeeded. */
    static BooleanSupplier beginDownload(Scene scene) {
        Download download = new Download();
        Call<SnapshotResponse> call = scene.connect()
                .open(Api.SNAPSHOT)
                .stalling()
                .wholeIf(download::isWhole)
                .send(SnapshotRequest.getDefaultInstance())
                .halfClose()
                .readOne(download::add);
        scene.await("a download begins or is refused", () -> download.hasBegun() || call.hasEnded());
        return () -> {
            scene.await("a download ends", call.read(download::add)::hasEnded);
            return call.end().join().isOk();
        };
    }

    /** The last message of a snapshot is the hash of the others. */
    private static final class Download {
        private final Hasher hasher = Hashing.sha256().newHasher();
        private ByteString last = ByteString.EMPTY;

        synchronized void add(SnapshotResponse response) {
            hasher.putBytes(last.asReadOnlyByteBuffer());
            last = response.getBlob();
        }

        synchronized boolean hasBegun() {
            return !last.isEmpty();
        }

        synchronized boolean isWhole() {
            return last.equals(ByteString.copyFrom(hasher.hash().asBytes()));
        }
    }
}
