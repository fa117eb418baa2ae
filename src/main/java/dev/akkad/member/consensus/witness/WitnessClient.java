package dev.akkad.member.consensus.witness;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.akkad.raft.WitnessState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;

/** The requests that a member makes of its witness. The caller repeats those that fail. */
public final class WitnessClient {
    public enum Claim {
        WON,
        LOST,
        /** It is this member's, but has another nonce. So this disk is older than the claim. */
        DISOWNED,
        /** It is this member's, but the listing afterwards lacked the marker or showed a later claim. */
        VOID
    }

    /** What one member has made of a probe, which it has sent twice at once. */
    public enum Probe {
        WON,
        LOST,
        /** Both requests have created it. */
        WON_TWICE
    }

    /** @param nonce that of the member that asks, if it owns the claim and has written one */
    public record Owner(long member, OptionalLong nonce) {
        /** Whether a disk that has noted this nonce is older than its own claim. */
        public boolean disowns(long noted) {
            return nonce.orElse(noted) != noted;
        }
    }

    private final WitnessStore store;

    public WitnessClient(WitnessStore store) {
        this.store = store;
    }

    /** The listing comes last, because the witness may have been emptied just before the claim was created. */
    public CompletableFuture<Claim> claim(WitnessState pairing, long self, long nonce) {
        return createClaim(pairing, self, nonce).thenCompose(owner -> {
            if (owner.member() != self) {
                return completedFuture(Claim.LOST);
            }
            return owner.disowns(nonce) ? completedFuture(Claim.DISOWNED) : confirm(pairing);
        });
    }

    private CompletableFuture<Claim> confirm(WitnessState pairing) {
        return list().thenApply(
                        listing -> listing.standing(pairing) == Listing.Standing.CURRENT ? Claim.WON : Claim.VOID);
    }

    /** Only the reads decide, because both objects may exist through an earlier attempt. */
    public CompletableFuture<Owner> createClaim(WitnessState pairing, long self, long nonce) {
        return createAndRead(Listing.claim(pairing.id(), pairing.pairingIndex()), self)
                .thenCombine(
                        createAndRead(Listing.nonce(pairing, self), nonce),
                        (member, found) ->
                                new Owner(member, member == self ? OptionalLong.of(found) : OptionalLong.empty()));
    }

    private CompletableFuture<Long> createAndRead(String name, long number) {
        return store.create(name, textOf(number)).thenCompose(isCreated -> readNumber(name));
    }

    /** For a pairing whose claim is in the listing. */
    public CompletableFuture<Owner> readOwner(Listing listing, WitnessState pairing, long self) {
        String nonce = Listing.nonce(pairing, self);
        return readNumber(Listing.claim(pairing.id(), pairing.pairingIndex()))
                .thenCompose(member -> member == self && listing.names().contains(nonce)
                        ? readNumber(nonce).thenApply(found -> new Owner(member, OptionalLong.of(found)))
                        : completedFuture(new Owner(member, OptionalLong.empty())));
    }

    public CompletableFuture<Boolean> createToken(long id, long value) {
        return store.create(Listing.token(id, value), textOf(value));
    }

    public CompletableFuture<Boolean> hasToken(long id, long value) {
        return store.read(Listing.token(id, value)).thenApply(Optional::isPresent);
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

    /**
     * It may have won in an attempt whose answer was lost. Two members' requests are too far apart to show storage that
     * checks the condition a moment before it writes, and so each sends two.
     */
    public CompletableFuture<Probe> race(long id, int probe, long self) {
        String name = Listing.probe(id, probe);
        return store.create(name, textOf(self))
                .thenCombine(store.create(name, textOf(self)), (first, second) -> (first ? 1 : 0) + (second ? 1 : 0))
                .thenCompose(creations -> creations == 0
                        ? readNumber(name).thenApply(owner -> owner == self ? Probe.WON : Probe.LOST)
                        : completedFuture(creations == 1 ? Probe.WON : Probe.WON_TWICE));
    }

    /** Whether the storage refuses to overwrite a probe. It gets a second try, in case the probe had been deleted. */
    public CompletableFuture<Boolean> obeysConditions(long id, int probe, long self) {
        String name = Listing.probe(id, probe);
        return store.create(name, textOf(self))
                .thenCompose(isCreated -> isCreated ? store.create(name, textOf(self)) : completedFuture(false))
                .thenApply(isOverwritten -> !isOverwritten);
    }

    /** Says whose each id is, and only reads. */
    public CompletableFuture<List<WitnessId>> survey() {
        return list().thenCompose(listing -> inTurn(listing.ids(), id -> describe(listing, id)));
    }

    public CompletableFuture<WitnessId> describe(Listing listing, long id) {
        List<String> signed = Stream.of(Listing.probe(id, 0), Listing.claim(id, listing.lastClaim(id)))
                .filter(listing.names()::contains)
                .toList();
        return requireMarker(id)
                .thenCompose(marker -> inTurn(signed, this::readNumber)
                        .thenApply(members -> new WitnessId(id, marker, Set.copyOf(members), listing.isFenced(id))));
    }

    public CompletableFuture<List<Boolean>> fence(List<Long> ids) {
        return inTurn(ids, id -> store.create(Listing.claim(id, Listing.FENCE), "fence\n"));
    }

    /** One after the other, because few requests may be pending. */
    private static <T, R> CompletableFuture<List<R>> inTurn(
            List<T> subjects, Function<T, CompletableFuture<R>> request) {
        List<R> results = new ArrayList<>();
        CompletableFuture<Void> all = completedFuture(null);
        for (T subject : subjects) {
            all = all.thenCompose(done -> request.apply(subject).thenAccept(results::add));
        }
        return all.thenApply(done -> results);
    }

    private CompletableFuture<Long> readNumber(String name) {
        return store.read(name)
                .thenCompose(text -> text.filter(id -> id.matches("\\p{XDigit}{1,16}\n"))
                        .map(id -> completedFuture(Long.parseUnsignedLong(id.strip(), 16)))
                        .orElseGet(() -> failedFuture(new IOException(name + " is missing or damaged"))));
    }

    private static String textOf(long number) {
        return Long.toHexString(number) + "\n";
    }

    /** Why a request has failed, for an operator. */
    public static String textOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }
}
