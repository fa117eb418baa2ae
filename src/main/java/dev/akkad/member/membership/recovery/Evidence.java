package dev.akkad.member.membership.recovery;

import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.consensus.witness.WitnessId;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** All that could be seen of the cluster that a recovery would replace. */
public record Evidence(List<Sighting> members, boolean backupAdvances, Witness witness) {
    /** What has become of the question to the witness. */
    public sealed interface Witness {
        /** Neither the data nor the settings name one. */
        record None() implements Witness {}

        /** The data name one, and the settings do not say where it is. */
        record Unnamed() implements Witness {}

        record Unreachable(String error) implements Witness {}

        record Holds(List<WitnessId> ids) implements Witness {}

        /** Only reads, and never fails. */
        static CompletableFuture<Witness> of(WitnessClient client) {
            return client.survey().<Witness>thenApply(Holds::new).exceptionally(Witness::failed);
        }

        static Witness failed(Throwable failure) {
            return new Unreachable(WitnessClient.textOf(failure));
        }
    }

    /** Of a cluster without a witness. */
    public static Evidence of(List<Sighting> members, boolean backupAdvances) {
        return new Evidence(members, backupAdvances, new Witness.None());
    }

    public Evidence with(Witness other) {
        return new Evidence(members, backupAdvances, other);
    }
}
