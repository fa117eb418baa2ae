package dev.akkad.member.peer.state;

import dev.akkad.member.membership.recovery.Lookout;
import dev.akkad.member.membership.recovery.RecoverySettings;

/** What a member's host gives it for a forcing, or for its first start after a restore. Thread-safe. */
public final class RecoveryState {
    private volatile Lookout lookout = Lookout.BLIND;
    private volatile RecoverySettings settings = RecoverySettings.DEFAULT;

    private volatile boolean isStarting = true;
    private volatile boolean hasDamagedData;

    /** Call before the first actor starts. */
    public void configure(RecoverySettings chosen, Lookout hosts) {
        settings = chosen;
        lookout = hosts;
    }

    /** Call before the first actor starts, if autopilot has found the data damaged. Only a forcing may use those. */
    public void markDamaged() {
        hasDamagedData = true;
    }

    public boolean hasDamagedData() {
        return hasDamagedData;
    }

    /** The backup's heartbeat is no objection to this member's start. */
    public void markStarted() {
        isStarting = false;
    }

    public boolean isStarting() {
        return isStarting;
    }

    public Lookout lookout() {
        return lookout;
    }

    public RecoverySettings settings() {
        return settings;
    }
}
