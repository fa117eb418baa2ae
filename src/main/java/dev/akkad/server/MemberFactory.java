package dev.akkad.server;

import dev.akkad.server.config.ServerSettings;

/** Starts members; tests substitute their own. */
@FunctionalInterface
public interface MemberFactory {
    /**
     * Starts a member and returns without waiting until it is ready. The caller has checked that the ports are free and
     * that the data directory is akkad's.
     *
     * @throws StartupException when it cannot start, with one line for the operator
     */
    RunningMember start(ServerSettings settings);
}
