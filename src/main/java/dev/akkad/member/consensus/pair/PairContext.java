package dev.akkad.member.consensus.pair;

import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.runtime.environment.MemberEnvironment;
import dev.akkad.raft.Input;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What a member with {@code --witness-file} needs in order to set up and to claim.
 *
 * @param actor runs callbacks in {@link PairKeeper}
 * @param revision the last one that is applied here
 */
record PairContext(
        MemberEnvironment env,
        WitnessClient witness,
        Checker checker,
        Executor actor,
        Consumer<Input> raft,
        LongSupplier revision) {

    long self() {
        return env.settings().memberId();
    }
}
