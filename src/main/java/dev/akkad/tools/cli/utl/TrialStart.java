package dev.akkad.tools.cli.utl;

import dev.akkad.base.heap.HeapPlan;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.store.DataDir;
import dev.akkad.store.level.DamagedException;
import dev.akkad.store.state.TableStore;
import java.io.IOException;
import java.nio.file.Path;

/**
 * What a member would find in a data directory. It is opened by a member's own steps, as far as those need no network.
 *
 * @param hash of the keys and their history, at the newest revision
 */
record TrialStart(long keys, HashKVResponse hash) {
    static TrialStart of(Path path) throws IOException {
        try (DataDir directory = DataDir.open(path)) {
            directory.openJournal().close();
            try (TableStore store = directory.openStore()) {
                Machine machine = Machine.open(store, settings());
                return new TrialStart(machine.liveKeys(), hashOf(machine));
            }
        } catch (AssertionError e) {
            throw new DamagedException("a member would not start on the restored data: " + e.getMessage(), e);
        }
    }

    /** Data beyond the heap must end in an error, because an exhausted heap ends the program without cleaning up. */
    private static MachineSettings settings() {
        MachineSettings usual = MachineSettings.DEFAULT;
        long heapBytes = HeapPlan.ofThisProcess().startBytesMax();
        return new MachineSettings(usual.maxTxnOps(), usual.quotaBytes(), usual.learnersMax(), heapBytes, false);
    }

    private static HashKVResponse hashOf(Machine machine) throws DamagedException {
        Outcome outcome = machine.hashKv(0);
        if (!(outcome instanceof Outcome.Done done && done.response() instanceof Response.HashKv hash)) {
            throw new DamagedException("the restored data have no hash: " + outcome);
        }
        return HashKVResponse.newBuilder()
                .setHash(hash.hash())
                .setHashRevision(hash.hashRevision())
                .setCompactRevision(hash.compactRevision())
                .build();
    }
}
