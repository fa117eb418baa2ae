package dev.akkad.member.witness;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.akkad.lineage.Lineage;
import dev.akkad.raft.WitnessState;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongFunction;

/** The requests that a member makes of its witness. The caller repeats those that fail. */
public final class WitnessClient {
    public enum Claim {
        WON,
        LOST,
        /** It is this member's, but the listing afterwards lacked the marker or showed a later claim. */
        VOID
    }

    private final WitnessStore store;

    public WitnessClient(WitnessStore store) {
        this.store = store;
    }

    /** The listing comes last, because the witness may have been emptied just before the claim was created. */
    public CompletableFuture<Claim> claim(WitnessState pairing, long self) {
        return createClaim(pairing, self)
                .thenCompose(owner -> owner == self ? confirm(pairing) : completedFuture(Claim.LOST));
    }

    private CompletableFuture<Claim> confirm(WitnessState pairing) {
        return list().thenApply(
                        listing -> listing.standing(pairing) == Listing.Standing.CURRENT ? Claim.WON : Claim.VOID);
    }

    /** Returns the owner. Only the read decides, because the claim may exist through an earlier attempt. */
    public CompletableFuture<Long> createClaim(WitnessState pairing, long self) {
        String name = Listing.claim(pairing.id(), pairing.pairingIndex());
        return store.create(name, textOf(self)).thenCompose(isCreated -> readMember(name));
    }

    public CompletableFuture<Long> readOwner(WitnessState pairing) {
        return readMember(Listing.claim(pairing.id(), pairing.pairingIndex()));
    }

    /** Fails if the witness has been emptied, after which the owner of a claim means nothing. */
    public CompletableFuture<Marker> requireMarker(long id) {
        return readMarker(id)
                .thenApply(marker -> marker.orElseThrow(() -> new IllegalStateException("it was emptied")));
    }

    public CompletableFuture<Listing> list() {
        return store.list().thenApply(Listing::new);
    }

    /** Never repeat it with the same id: a late write could bring the marker back to a witness that was emptied. */
    public CompletableFuture<Boolean> createMarker(long id, Marker marker) {
        return store.createFolder(Listing.folder(id))
                .thenCompose(done -> store.create(Listing.marker(id), marker.encode()));
    }

    public CompletableFuture<Optional<Marker>> readMarker(long id) {
        return store.read(Listing.marker(id)).thenApply(text -> text.map(Marker::decode));
    }

    /** Whether this member has won that probe, now or in an attempt whose answer was lost. */
    public CompletableFuture<Boolean> race(long id, int probe, long self) {
        String name = Listing.probe(id, probe);
        return store.create(name, textOf(self))
                .thenCompose(isCreated ->
                        isCreated ? completedFuture(true) : readMember(name).thenApply(owner -> owner == self));
    }

    /** Whether the storage refuses to overwrite a probe. It gets a second try, in case the probe had been deleted. */
    public CompletableFuture<Boolean> obeysConditions(long id, long self) {
        String name = Listing.probe(id, 0);
        return store.create(name, textOf(self))
                .thenCompose(isCreated -> isCreated ? store.create(name, textOf(self)) : completedFuture(false))
                .thenApply(isOverwritten -> !isOverwritten);
    }

    /** @param expected ids whose markers must be there, or this may be an empty mount point or the wrong bucket */
    public CompletableFuture<Void> fenceAll(Set<Long> expected) {
        return list().thenCompose(listing -> {
            if (!expected.stream().allMatch(listing::hasMarker)) {
                return failedFuture(new IOException("it lacks this cluster's marker"));
            }
            return forEachId(listing, this::fence);
        });
    }

    /** For a cluster whose log names no witness, so that this one may be another's. */
    public CompletableFuture<Void> fenceIdsOf(Lineage lineage) {
        return list().thenCompose(listing -> forEachId(listing, id -> fenceIfOf(lineage, id)));
    }

    private CompletableFuture<Void> fenceIfOf(Lineage lineage, long id) {
        return readMarker(id)
                .thenCompose(
                        marker -> marker.isPresent() && marker.get().isOf(lineage) ? fence(id) : completedFuture(null));
    }

    private static CompletableFuture<Void> forEachId(Listing listing, LongFunction<CompletableFuture<Void>> request) {
        CompletableFuture<Void> all = completedFuture(null);
        for (long id : listing.unfencedIds()) {
            all = all.thenCompose(done -> request.apply(id));
        }
        return all;
    }

    public CompletableFuture<Void> fence(long id) {
        return store.create(Listing.claim(id, Listing.FENCE), "fence\n").thenAccept(isCreated -> {});
    }

    private CompletableFuture<Long> readMember(String name) {
        return store.read(name)
                .thenCompose(text -> text.filter(id -> id.matches("\\p{XDigit}{1,16}\n"))
                        .map(id -> completedFuture(Long.parseUnsignedLong(id.strip(), 16)))
                        .orElseGet(() -> failedFuture(new IOException(name + " is missing or damaged"))));
    }

    private static String textOf(long member) {
        return Long.toHexString(member) + "\n";
    }

    /** Why a request has failed, for an operator. */
    public static String textOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
