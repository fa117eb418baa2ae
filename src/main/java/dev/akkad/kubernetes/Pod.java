package dev.akkad.kubernetes;

/**
 * A member's pod.
 *
 * @param isPreparing whether its init container runs
 * @param isRunning whether the member's container runs
 * @param hasExited whether that container has once exited with code 0, as a removed member does
 */
record Pod(
        String name,
        String uid,
        boolean isDeleted,
        boolean isPreparing,
        boolean isRunning,
        boolean isReady,
        boolean hasExited) {}
