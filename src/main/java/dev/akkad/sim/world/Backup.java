package dev.akkad.sim.world;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.SnapshotStream;
import dev.akkad.member.client.SnapshotStreamListener;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client that slowly streams a snapshot. It must receive either all of it or an error. */
final class Backup implements SnapshotStreamListener {
    private static final long PAUSE_MILLIS = 200;

    private final World world;
    private final SimMember.Process process;
    private @Nullable SnapshotStream stream;
    private long bytesLeft;
    private boolean isOver;

    Backup(World world, SimMember.Process process) {
        this.world = world;
        this.process = process;
        world.loop()
                .submit(
                        process.host(),
                        () -> stream = world.clientNetwork().asClient(process).openSnapshotStream(this));
    }

    boolean isWaiting() {
        return !isOver && process.host().isAlive();
    }

    @Override
    public void onOpened(long bytes, String storageVersion) {
        bytesLeft = bytes;
        later(SnapshotStream::next);
    }

    @Override
    public void onPiece(Bytes piece) {
        bytesLeft -= piece.length();
        isOver = bytesLeft == 0;
        world.tally().add("copies taken", isOver ? 1 : 0);
        later(isOver ? SnapshotStream::close : SnapshotStream::next);
    }

    @Override
    public void onFailed(EtcdError error) {
        isOver = true;
    }

    private void later(Consumer<SnapshotStream> step) {
        world.laterMillis(
                PAUSE_MILLIS,
                () -> world.loop().submit(process.host(), () -> {
                    if (stream != null) {
                        step.accept(stream);
                    }
                }));
    }
}
