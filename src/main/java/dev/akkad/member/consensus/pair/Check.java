package dev.akkad.member.consensus.pair;

import dev.akkad.member.consensus.witness.WitnessClient.Owner;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import java.util.Optional;

/**
 * What a member has found in its witness.
 *
 * @param obstacle empty if the witness is usable
 * @param owner of the claim for the last pairing, if there is one
 * @param detail the storage's error
 */
record Check(Optional<Obstacle> obstacle, Optional<Owner> owner, String detail) {
    static Check of(Obstacle obstacle) {
        return new Check(Optional.of(obstacle), Optional.empty(), "");
    }

    static Check failed(String error) {
        return new Check(Optional.of(Obstacle.UNREACHABLE), Optional.empty(), error);
    }

    static Check usable(Optional<Owner> owner) {
        return new Check(Optional.empty(), owner, "");
    }

    boolean hasOtherOwnerThan(long member) {
        return owner.filter(found -> found.member() != member).isPresent();
    }

    boolean has(Obstacle found) {
        return obstacle.equals(Optional.of(found));
    }
}
