package dev.akkad.machine.request;

import dev.akkad.base.Bytes;
import dev.akkad.base.ProtoReader;
import dev.akkad.base.ProtoWriter;
import org.jspecify.annotations.Nullable;

/**
 * Whether the cluster serves clients, or is a copy of another one. Changed by compare-and-set on {@code id}.
 *
 * @param id chosen at random for each transition, so that its caller can recognize it; 0 before the first
 * @param peer the id of the other cluster of the last cut-over; 0 = none, or promoted by force
 * @param handovers how often the cluster has handed its clients over; its leases lived on elsewhere each time
 */
public record StandbyState(Mode mode, long id, long peer, long handovers) {
    /** In the order of their numbers on the wire and on disk. */
    public enum Mode {
        SERVING,
        /** Only a replicator writes. */
        STANDBY,
        /** The target of a cut-over in progress: only that cut-over writes. */
        HELD,
        /** The source of a cut-over in progress: nobody writes. */
        FENCED,
        /** The target of a cut-over that can no longer succeed. Its clients wait until the source's fence is lifted. */
        ABORTING;

        /** A cut-over ends by being completed or aborted. */
        public boolean mayBecome(Mode next) {
            return switch (this) {
                case SERVING -> next == FENCED;
                case STANDBY -> next == HELD;
                case HELD -> next == SERVING || next == STANDBY || next == ABORTING;
                case FENCED -> next == SERVING || next == STANDBY;
                case ABORTING -> next == STANDBY;
            };
        }

        /** What a client gets for a write, a keep-alive or a linearizable read; null if they are served. */
        public @Nullable EtcdError refusal() {
            return switch (this) {
                case SERVING -> null;
                case STANDBY -> EtcdError.STANDBY;
                case HELD, FENCED, ABORTING -> EtcdError.CUTTING_OVER;
            };
        }
    }

    /** The key in {@code MachineStore.Bucket.META}. Not in etcd, nor in snapshot files. */
    public static final Bytes RECORD = Bytes.utf8("akkad_standby");

    /** Of a cluster without that record. */
    public static final StandbyState INITIAL = new StandbyState(Mode.SERVING, 0, 0, 0);

    /** Of a cluster that was restored with {@code --standby}. */
    public static final StandbyState RESTORED = new StandbyState(Mode.STANDBY, 0, 0, 0);

    private static final int MODE = 1;
    private static final int ID = 2;
    private static final int PEER = 3;
    private static final int HANDOVERS = 4;

    public boolean isServing() {
        return mode == Mode.SERVING;
    }

    /**
     * The mode by which the fronts act. A cluster without any transition may be a standby that was wiped or restored
     * again, beside a source that still takes writes, so its fronts relay.
     *
     * @param areToldToServe {@code --front-serves}
     */
    public Mode modeOfFronts(boolean areToldToServe) {
        return mode == Mode.SERVING && id == 0 && !areToldToServe ? Mode.STANDBY : mode;
    }

    public StandbyState after(StandbyRequest.Transition transition) {
        boolean isHandover = mode == Mode.FENCED && transition.mode() == Mode.STANDBY;
        return new StandbyState(
                transition.mode(), transition.nextStateId(), transition.peer(), handovers + (isHandover ? 1 : 0));
    }

    public Bytes encode() {
        return new ProtoWriter(40)
                .varint(MODE, mode.ordinal())
                .varint(ID, id)
                .varint(PEER, peer)
                .varint(HANDOVERS, handovers)
                .toBytes();
    }

    public static StandbyState decode(Bytes encoded) {
        Mode mode = Mode.SERVING;
        long id = 0;
        long peer = 0;
        long handovers = 0;
        ProtoReader reader = new ProtoReader(encoded);
        while (reader.next()) {
            switch (reader.field()) {
                case MODE -> mode = Mode.values()[(int) reader.varint()];
                case ID -> id = reader.varint();
                case PEER -> peer = reader.varint();
                case HANDOVERS -> handovers = reader.varint();
                default -> reader.skip();
            }
        }
        return new StandbyState(mode, id, peer, handovers);
    }
}
