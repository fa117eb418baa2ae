package dev.akkad.member.pair;

import dev.akkad.member.verdict.PairStatus.Obstacle;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a member has found in its witness.
 *
 * @param obstacle empty if the witness is usable
 * @param owner of the claim for the last pairing, if there is one
 * @param detail the storage's error
 */
record Check(Optional<Obstacle> obstacle, OptionalLong owner, String detail) {
    static Check of(Obstacle obstacle) {
        return new Check(Optional.of(obstacle), OptionalLong.empty(), "");
    }

    static Check failed(String error) {
        return new Check(Optional.of(Obstacle.UNREACHABLE), OptionalLong.empty(), error);
    }

    static Check usable(OptionalLong owner) {
        return new Check(Optional.empty(), owner, "");
    }

    boolean has(Obstacle found) {
        return obstacle.equals(Optional.of(found));
    }
}
