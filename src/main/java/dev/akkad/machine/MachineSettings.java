package dev.akkad.machine;

import dev.akkad.base.Checks;

/**
 * The machine's configuration.
 *
 * @param maxTxnOps most compares, success ops or failure ops in a transaction (default 128)
 * @param quotaBytes store size at which growth is rejected, 0 = no quota (default 2 GiB)
 * @param learnersMax most learners at a time (default 1)
 * @param heapBytesMax a store whose data would take more of the heap is not opened
 * @param checkpointsLeases whether the account of the heap reserves a checkpoint for each lease
 */
public record MachineSettings(
        int maxTxnOps, long quotaBytes, int learnersMax, long heapBytesMax, boolean checkpointsLeases) {
    public static final MachineSettings DEFAULT = new MachineSettings(128, 2L << 30, 1);

    public MachineSettings {
        Checks.require(maxTxnOps >= 0, "maxTxnOps: %d (expected: >= 0)", maxTxnOps);
        Checks.require(quotaBytes >= 0, "quotaBytes: %d (expected: >= 0)", quotaBytes);
        Checks.require(learnersMax >= 0, "learnersMax: %d (expected: >= 0)", learnersMax);
    }

    public MachineSettings(int maxTxnOps, long quotaBytes, int learnersMax) {
        this(maxTxnOps, quotaBytes, learnersMax, Long.MAX_VALUE, false);
    }
}
