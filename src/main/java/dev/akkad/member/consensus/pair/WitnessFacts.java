package dev.akkad.member.consensus.pair;

import dev.akkad.member.health.verdict.PairStatus.Obstacle;

/**
 * The part of the {@link Facts} that comes from the witness.
 *
 * @param reported the check as the peer is told it
 * @param seesPeer as {@link Tokens#seesPeer}
 */
record WitnessFacts(
        Check check,
        Check reported,
        PairReport.Claim claim,
        PairReport.Race race,
        PairReport.Sharing sharing,
        boolean seesPeer) {
    /** Of a member without {@code --witness-file}. */
    static WitnessFacts unconfigured(PairReport.Claim noted) {
        Check none = Check.of(Obstacle.NOT_CONFIGURED);
        return new WitnessFacts(none, none, noted, PairReport.Race.NONE, PairReport.Sharing.NONE, false);
    }
}
