package dev.akkad.member.consensus.witness;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.base.Bytes;
import dev.akkad.member.consensus.witness.WitnessClient.Claim;
import dev.akkad.raft.WitnessState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class WitnessClientTest {
    private static final long ID = -2;

    private final Map<String, String> objects = new TreeMap<>();
    private boolean ignoresConditions;

    private final WitnessClient witness = new WitnessClient(new WitnessStore() {
        @Override
        public CompletableFuture<Void> createFolder(String folder) {
            return completedFuture(null);
        }

        @Override
        public CompletableFuture<Boolean> create(String name, String content) {
            return completedFuture(objects.putIfAbsent(name, content) == null || ignoresConditions);
        }

        @Override
        public CompletableFuture<Optional<String>> read(String name) {
            return completedFuture(Optional.ofNullable(objects.get(name)));
        }

        @Override
        public CompletableFuture<Set<String>> list() {
            return completedFuture(Set.copyOf(objects.keySet()));
        }
    });

    @BeforeEach
    void mark() {
        witness.createMarker(ID, new Marker(-3, 4, 9)).join();
    }

    private CompletableFuture<Claim> claim(long index, long member) {
        return claim(index, member, 0xa);
    }

    private CompletableFuture<Claim> claim(long index, long member, long nonce) {
        return witness.claim(
                new WitnessState(ID, WitnessState.Change.PAIRING, index, index, 0, Bytes.EMPTY), member, nonce);
    }

    @Test
    void theFirstClaimantWinsHoweverOftenBothAsk() {
        assertThat(Stream.of(-1, 2, -1, 2).map(member -> claim(9, member).join()))
                .containsExactly(Claim.WON, Claim.LOST, Claim.WON, Claim.LOST);
        assertThat(objects)
                .isEqualTo(Map.of(
                        "fffffffffffffffe/0-marker", "history fffffffffffffffd\nindex 4\nfounding 9\n",
                        "fffffffffffffffe/9-by-ffffffffffffffff", "a\n",
                        "fffffffffffffffe/9-by-2", "a\n",
                        "fffffffffffffffe/9", "ffffffffffffffff\n"));
    }

    @Test
    void aClaimIsVoidBesideALaterOne() {
        assertThat(claim(10, 2)).isCompletedWithValue(Claim.WON);
        assertThat(claim(9, 1)).isCompletedWithValue(Claim.VOID);
    }

    @Test
    void aClaimIsVoidInAnEmptiedWitness() {
        objects.clear();

        assertThat(claim(9, 1)).isCompletedWithValue(Claim.VOID);
    }

    @Test
    void aClaimIsVoidBehindAFence() {
        assertThat(witness.fence(List.of(ID))).isCompleted();
        assertThat(claim(9, 1)).isCompletedWithValue(Claim.VOID);
    }

    @Test
    void aDiskWithoutTheNonceDoesNotGetItsOwnClaim() {
        assertThat(claim(9, 1, 0xa)).isCompletedWithValue(Claim.WON);
        assertThat(claim(9, 1, 0xb)).isCompletedWithValue(Claim.DISOWNED);
    }

    @Test
    void theObjectsOfRelease030AreRead() {
        objects.put("fffffffffffffffe/0-marker", "history 3\nindex 4\n");
        objects.put("fffffffffffffffe/probe-0", "2\n");
        objects.put("fffffffffffffffe/9", "1\n");

        assertThat(witness.survey().join())
                .containsExactly(new WitnessId(ID, new Marker(3, 4, 0), Set.of(1L, 2L), false));
        assertThat(claim(9, 1)).isCompletedWithValue(Claim.WON);
    }

    @Test
    void oneMemberFindsThatAProbeIsCreatedTwice() {
        assertThat(witness.race(ID, 0, 1)).isCompletedWithValue(WitnessClient.Probe.WON);
        assertThat(witness.race(ID, 0, 2)).isCompletedWithValue(WitnessClient.Probe.LOST);
        ignoresConditions = true;
        assertThat(witness.race(ID, 1, 1)).isCompletedWithValue(WitnessClient.Probe.WON_TWICE);
    }

    @Test
    void nobodyOwnsADamagedClaim() {
        objects.put("fffffffffffffffe/9", "1");

        assertThat(claim(9, 1)).isCompletedExceptionally();
    }

    @Test
    void otherObjectsAreIgnored() {
        Stream.of("notes/0-marker", "fffffffffffffffe/99.part", "0000000000000005/99")
                .forEach(name -> objects.put(name, ""));

        assertThat(claim(9, 1)).isCompletedWithValue(Claim.WON);
        assertThat(witness.list().join().unfencedIds()).containsExactly(ID);
    }

    @Test
    void aMissingProbeIsNotTakenForAnIgnoredCondition() {
        assertThat(witness.obeysConditions(ID, 0, 1)).isCompletedWithValue(true);

        ignoresConditions = true;

        assertThat(witness.obeysConditions(ID, 0, 1)).isCompletedWithValue(false);
    }
}
