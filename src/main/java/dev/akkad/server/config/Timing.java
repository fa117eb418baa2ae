package dev.akkad.server.config;

import java.time.Duration;

/**
 * Raft's intervals and the thresholds for slow-request warnings, in the units of their flags.
 *
 * @param heartbeatMillis between two heartbeats of a leader
 * @param electionMillis without a leader before an election, 5 × heartbeatMillis..50000
 * @param preVote whether elections begin with a pre-vote
 * @param tickAdvance whether the first election after a start comes sooner
 * @param fastFailover whether a leader whose process has exited is replaced before the election time-out
 * @param waitsForLeader whether a member that has started keeps gRPC clients away for as long as it finds no leader
 * @param watchProgressNotify between two progress messages of an idle watch that wants them
 * @param slowApply an apply that takes longer is logged as a warning
 * @param slowRequest a unary request that takes longer is logged as a warning
 * @param peerSilence a silent peer connection is kept at least this long
 */
public record Timing(
        int heartbeatMillis,
        int electionMillis,
        boolean preVote,
        boolean tickAdvance,
        boolean fastFailover,
        boolean waitsForLeader,
        boolean mayRunAhead,
        boolean commitsAtFollowers,
        Duration watchProgressNotify,
        Duration slowApply,
        Duration slowRequest,
        Duration peerSilence) {}
